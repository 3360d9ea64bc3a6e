package pattern

import (
	"regexp/syntax"
	"slices"
)

// program is a syntax.Prog without pointers. The word lists compile to more than a hundred thousand instructions, and in a
// syntax.Prog each of them keeps a node of the syntax tree alive.
type program struct {
	insts []instruction
	runes []rune // of all instructions
	start uint32
}

// instruction is a syntax.Inst whose runes are program.runes[from:to].
type instruction struct {
	op       syntax.InstOp
	out, arg uint32
	from, to uint32
}

func newProgram(prog *syntax.Prog) *program {
	p := &program{insts: make([]instruction, len(prog.Inst)), start: uint32(prog.Start)}
	classes := map[*rune]instruction{} // the repetitions of a character class share its runes
	for i := range prog.Inst {
		in := &prog.Inst[i]
		var at instruction
		if len(in.Rune) > 1 {
			at = classes[&in.Rune[0]]
		}
		if int(at.to-at.from) != len(in.Rune) {
			at.from, at.to = uint32(len(p.runes)), uint32(len(p.runes)+len(in.Rune))
			if p.runes = append(p.runes, in.Rune...); len(in.Rune) > 1 {
				classes[&in.Rune[0]] = at
			}
		}
		p.insts[i] = instruction{in.Op, in.Out, in.Arg, at.from, at.to}
	}
	return p
}

// matchesRune is like syntax.Inst.MatchRune.
func (p *program) matchesRune(in *instruction, r rune) bool {
	return (&syntax.Inst{Arg: in.arg, Rune: p.runes[in.from:in.to]}).MatchRune(r)
}

// matchesAnyCase is like matchesRune, which folds the case anew for each instruction. cases are the other cases of r.
func (p *program) matchesAnyCase(in *instruction, r rune, cases []rune) bool {
	if in.to-in.from != 1 {
		return p.matchesRune(in, r)
	}
	literal := p.runes[in.from]
	return literal == r || syntax.Flags(in.arg)&syntax.FoldCase != 0 && slices.Contains(cases, literal)
}
