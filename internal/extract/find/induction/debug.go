package induction

var debugf = func(string, ...any) {}
