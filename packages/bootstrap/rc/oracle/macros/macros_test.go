package macros

import (
	"slices"
	"testing"
)

func TestOnlyCompleteAndIdenticalAnswersCountAsEqual(t *testing.T) {
	const end = ") 0 0 0 \n"
	const requests = "m 0 0 3 c a\n" + end + end + "m 0 0 3 c b\n" + end + end
	const first, second = "( 0 0 0 \nl 0 0 11 \"" + end + "\"\n" + end + end, "i 3 3 1 x\n" + end
	for actual, equal := range map[string][2]bool{
		first + second:              {true, true},
		end + second:                {false, true},
		first + "i 3 1 1 x\n" + end: {true, false},
		first + "i 3 3 1 ":          {true, false},
	} {
		got := Compare([]byte(requests), []byte(end+first+second), []byte(end+actual))
		if !slices.Equal(got, []Call{{"c a", equal[0]}, {"c b", equal[1]}}) {
			t.Errorf("%q gives %v", actual, got)
		}
	}
}
