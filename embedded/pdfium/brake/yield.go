package brake

import (
	"errors"
	"slices"
)

// The IDs of sections.
const (
	importSection = 2
	globalSection = 6
)

// Fit returns the module with a brake in every loop, and the number of loops. The module counts the iterations of its
// loops, and after every 2^20 it returns to Go and checks the brake. Go cannot preempt compiled code, so a loop that never
// returned would block the next garbage collection, and with it the goroutine that applies the brake.
func Fit(module []byte) (out []byte, loops int, err error) {
	module, counter, err := addGlobal(module)
	if err != nil {
		return nil, 0, err
	}
	get, set := appendUint([]byte{0x23}, counter), appendUint([]byte{0x24}, counter)
	return insert(module, slices.Concat(
		[]byte{0x02, 0x40, 0x03, 0x40},           // block, loop: as an if, the call below would cost the fast path its registers
		get, []byte{0x41, 0x80, 0x20, 0x6a}, set, // add 2^12
		get, []byte{0x0d, 0x01}, // leave the block unless the sum has wrapped to zero
		[]byte{0x41, 0x00, 0x40, 0x00, 0x1a}, // grow the memory by no pages, which wazero does in Go
		look, []byte{0x0c, 0x00, 0x0b, 0x0b},
	))
}

// addGlobal returns the module with a further variable of type i32, and the index of that variable.
func addGlobal(module []byte) (out []byte, index uint64, err error) {
	for r := (&reader{b: module, i: min(8, len(module))}); r.i < len(r.b); {
		start := r.i
		id := r.byte()
		section := &reader{b: r.bytes(int(r.uint()))}
		if id == importSection && !importsOnlyFunctions(section) {
			break
		}
		if id == globalSection && !r.short {
			index = section.uint()
			body := slices.Concat(appendUint(nil, index+1), section.b[section.i:], []byte{0x7f, 0x01, 0x41, 0x00, 0x0b}) // mutable i32, 0
			return slices.Concat(module[:start], appendUint([]byte{id}, uint64(len(body))), body, module[r.i:]), index, nil
		}
	}
	return nil, 0, errors.New("the module must define a global variable, and import only functions")
}

func importsOnlyFunctions(section *reader) bool {
	for range section.uint() {
		section.bytes(int(section.uint())) // the module's name
		section.bytes(int(section.uint())) // the function's name
		if section.byte() != 0 || section.short {
			return false
		}
		section.uint()
	}
	return true
}
