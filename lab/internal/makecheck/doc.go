// Package makecheck tests that the makefiles and their scripts delete nothing outside the checkout's build folders,
// whatever the checkout's path and the user's variables are. It contains only tests.
package makecheck
