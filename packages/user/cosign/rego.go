// Package rego rejects every Rego policy, because this build lacks Open Policy Agent.
package rego

import "errors"

var errUnsupported = errors.New("this cosign was built without Rego: write the policy in CUE")

func ValidateJSON([]byte, []string) []error {
	return []error{errUnsupported}
}

func ValidateJSONWithModuleInput([]byte, string) (warning, failure error) {
	return nil, errUnsupported
}
