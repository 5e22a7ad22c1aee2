// rustc normalizes identifiers to Unicode's form C, for which Go's standard library has no tables. So rc accepts only
// characters that normalization never changes or combines with the one before.

package syntax

import "unicode"

var alwaysNormal = &unicode.RangeTable{R16: []unicode.Range16{
	{Lo: 0x0080, Hi: 0x02ff, Stride: 1}, // Latin
	{Lo: 0x0388, Hi: 0x0481, Stride: 1}, // Greek and Cyrillic
	{Lo: 0x3041, Hi: 0x3096, Stride: 1}, // Hiragana
	{Lo: 0x30a1, Hi: 0xa48c, Stride: 1}, // Katakana to Yi, with the common ideographs
	{Lo: 0xac00, Hi: 0xd7a3, Stride: 1}, // Hangul syllables
}}
