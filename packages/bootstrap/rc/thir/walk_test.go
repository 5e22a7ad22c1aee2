package thir

import (
	"fmt"
	"strings"
	"testing"
)

func TestWalkShowsEveryNodeInOrderAndSkipsNestedBodies(t *testing.T) {
	closure := &Expr{Kind: &Closure{Body: &Body{Value: &Expr{Kind: &Tuple{}}}}}
	upTo := &Pat{Kind: &RangePat{Hi: &Expr{Kind: &Literal{}}}}
	body := &Body{
		Params: []*Pat{{Kind: &WildPat{}}},
		Value:  &Expr{Kind: &Match{Value: &Expr{Kind: &Var{}}, Arms: []*Arm{{Pat: upTo, Body: closure}}}},
	}
	var seen []string
	note := func(kind any) { seen = append(seen, strings.TrimPrefix(fmt.Sprintf("%T", kind), "*thir.")) }
	body.Walk(Visitor{Expr: func(e *Expr) { note(e.Kind) }, Pat: func(p *Pat) { note(p.Kind) }})
	if got, want := strings.Join(seen, " "), "WildPat Match Var RangePat Literal Closure"; got != want {
		t.Errorf("visited %s, want %s", got, want)
	}
}
