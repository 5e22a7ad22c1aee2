// How every phase reports what it cannot compile.

package syntax

import "fmt"

// Error is something that rc cannot compile.
type Error struct {
	Span    Span
	Message string
}

func (e *Error) Error() string { return e.Message }

// Fail abandons the current item or body. rc compiles only valid programs, so no phase continues after an error.
func Fail(at Node, format string, args ...any) {
	panic(&Error{at.Where(), fmt.Sprintf(format, args...)})
}

// Catch runs work and returns the error with which it failed, or nil.
func Catch(work func()) (failure *Error) {
	defer func() {
		switch cause := recover().(type) {
		case nil:
		case *Error:
			failure = cause
		default:
			panic(cause)
		}
	}()
	work()
	return nil
}
