package pdfium

import (
	"errors"
	"reflect"

	gopdfium "github.com/klippa-app/go-pdfium"
	"github.com/tetratelabs/wazero/api"
)

// exports holds the functions and the memory of a running module. go-pdfium hides the module behind its
// internal types, so they are reached by reflection. Every test of this package fails if an update changes those types.
type exports struct {
	memory api.Memory
	lookUp reflect.Value // the module's method ExportedFunction
}

var errModuleNotFound = errors.New("unsupported go-pdfium version: module not found")

// findExports returns the exports of the module that owner runs.
func findExports(owner gopdfium.Pdfium) (exports, error) {
	module := reflect.ValueOf(owner.GetImplementation()).Elem().FieldByName("Module")
	if !module.IsValid() {
		return exports{}, errModuleNotFound
	}
	getMemory, lookUp := module.MethodByName("Memory"), module.MethodByName("ExportedFunction")
	if !getMemory.IsValid() || !lookUp.IsValid() {
		return exports{}, errModuleNotFound
	}
	memory, ok := getMemory.Call(nil)[0].Interface().(api.Memory)
	if !ok {
		return exports{}, errModuleNotFound
	}
	return exports{memory: memory, lookUp: lookUp}, nil
}

// function returns the exported function with the given name, or nil.
func (e exports) function(name string) api.Function {
	fn, _ := e.lookUp.Call([]reflect.Value{reflect.ValueOf(name)})[0].Interface().(api.Function)
	return fn
}
