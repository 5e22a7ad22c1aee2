/* iconv: converts text between encodings, with the options, output and exit status of glibc's program.
 *
 * musl's iconv() is used only to decode. When it encodes, it replaces missing characters with an asterisk, writes no
 * byte order mark, and lacks Chinese and Korean. So this program encodes by inverting musl's decoder. */
#define _GNU_SOURCE
#include <ctype.h>
#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <getopt.h>
#include <iconv.h>
#include <langinfo.h>
#include <locale.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <wchar.h>

#define COUNT(array) (sizeof(array) / sizeof *(array))

static const char usage[] =
	"usage: iconv [OPTION...] [FILE...]\n"
	"  -f, --from-code=NAME  encoding of the input\n"
	"  -t, --to-code=NAME    encoding of the output; NAME//TRANSLIT approximates missing characters\n"
	"  -c                    omit what cannot be converted\n"
	"  -o, --output=FILE     write to FILE, which may be one of the inputs\n"
	"  -l, --list            list the known encodings\n";

enum form { TABLE, UTF8, UCS2, UTF16, UTF32, SHIFT_JIS, ISO2022, GB18030 };
enum order { BIG, LITTLE, MARKED }; /* MARKED: little-endian, unless a byte order mark says otherwise */

/* The first name of each encoding is the one passed to musl. */
static const struct encoding {
	const char *names;
	enum form form;
	enum order order;
	const wchar_t *upper_half; /* bytes 128 to 255, for an extension of ASCII that musl lacks */
} encodings[] = {
	{ "UTF-8 UTF8 CHAR", UTF8 },
	{ "UTF-16", UTF16, MARKED }, { "UTF-16BE", UTF16, BIG }, { "UTF-16LE", UTF16, LITTLE },
	{ "UTF-32", UTF32, MARKED }, { "UTF-32BE UCS-4 UCS-4BE", UTF32, BIG }, { "UTF-32LE UCS-4LE WCHAR_T", UTF32, LITTLE },
	{ "UCS-2LE UCS-2 UNICODELITTLE", UCS2, LITTLE }, { "UCS-2BE UNICODEBIG", UCS2, BIG }, { "UNICODE", UCS2, MARKED },
	{ "ASCII US-ASCII US ANSI_X3.4-1968 ISO646-US" },
	{ "ISO-8859-1 LATIN1 L1 8859_1 CP819 IBM819" }, { "ISO-8859-2 LATIN2 L2" }, { "ISO-8859-3 LATIN3 L3" },
	{ "ISO-8859-4 LATIN4 L4" }, { "ISO-8859-5 CYRILLIC" }, { "ISO-8859-6 ARABIC" }, { "ISO-8859-7 GREEK" },
	{ "ISO-8859-8 HEBREW" }, { "ISO-8859-9 LATIN5 L5" }, { "ISO-8859-10 LATIN6 L6" }, { "ISO-8859-11 TIS-620" },
	{ "ISO-8859-13 LATIN7 L7" }, { "ISO-8859-14 LATIN8 L8" }, { "ISO-8859-15 LATIN9" }, { "ISO-8859-16 LATIN10 L10" },
	{ "CP1250 WINDOWS-1250" }, { "CP1251 WINDOWS-1251" }, { "CP1252 WINDOWS-1252 MS-ANSI" }, { "CP1253 WINDOWS-1253" },
	{ "CP1254 WINDOWS-1254" }, { "CP1255 WINDOWS-1255" }, { "CP1256 WINDOWS-1256" }, { "CP1257 WINDOWS-1257" },
	{ "CP1258 WINDOWS-1258" }, { "CP437 IBM437 437" }, { "CP850 IBM850 850" }, { "CP866 IBM866 866" },
	{ "CP1047 IBM1047" }, { "KOI8-R" }, { "KOI8-U" },
	{ "EUC-JP UJIS" }, { "SHIFT_JIS SJIS MS_KANJI CP932", SHIFT_JIS }, { "ISO-2022-JP", ISO2022 },
	{ "GB2312 EUC-CN" }, { "GBK CP936" }, { "GB18030", GB18030 }, { "BIG5 CP950" }, { "BIG5-HKSCS" },
	{ "EUC-KR" }, { "CP949 UHC" },
	{ "CP852 IBM852 852", .upper_half =
	  L"ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę¬źČş«»░▒▓│┤ÁÂĚŞ╣║╗╝Żż┐"
	  L"└┴┬├─┼Ăă╚╔╩╦╠═╬¤đĐĎËďŇÍÎě┘┌█▄ŢŮ▀ÓßÔŃńňŠšŔÚŕŰýÝţ´\u00ad˝˛ˇ˘§÷¸°¨˙űŘř■\u00a0" },
	{ "MACINTOSH MAC MACROMAN", .upper_half =
	  L"ÄÅÇÉÑÖÜáàâäãåçéèêëíìîïñóòôöõúùûü†°¢£§•¶ß®©™´¨≠ÆØ∞±≤≥¥µ∂∑∏π∫ªºΩæø"
	  L"¿¡¬√ƒ≈Δ«»…\u00a0ÀÃÕŒœ–—“”‘’÷◊ÿŸ⁄€‹›ﬁﬂ‡·‚„‰ÂÊÁËÈÍÎÏÌÓÔ\uf8ffÒÚÛÙıˆ˜¯˘˙˚¸˝˛ˇ" },
};

/* For //TRANSLIT: Latin letters without their accents, and common symbols. Anything else becomes a question mark. */
static const struct {
	const char *ascii;
	const wchar_t *characters;
} approximations[] = {
	{ "", L"\u200b\u2060\ufeff" },
	{ " ", L"\u00a0\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a\u202f\u205f\u3000" },
	{ " 1/2 ", L"½" }, { " 1/4 ", L"¼" }, { " 3/4 ", L"¾" }, { "!", L"¡¬" }, { "!!", L"‼" }, { "!=", L"≠" },
	{ "!?", L"⁉" }, { "'", L"´ʼ‘’‛" }, { "'n", L"ŉ" }, { "(C)", L"©" }, { "(R)", L"®" }, { "(TM)", L"™" },
	{ "+", L"†" }, { "+-", L"±" }, { ",", L"¸‚" }, { ",,", L"„" }, { "-", L"\u00ad‐‑‒–―−" }, { "--", L"—" },
	{ "->", L"→" }, { ".", L"·․" }, { "..", L"‥" }, { "...", L"…" }, { "/", L"÷⁄" }, { "1", L"¹" }, { "2", L"²" },
	{ "3", L"³" }, { "<", L"‹" }, { "<-", L"←" }, { "<->", L"↔" }, { "<<", L"«" }, { "<=", L"⇐≤" }, { "=>", L"⇒" },
	{ ">", L"›" }, { ">=", L"≥" }, { ">>", L"»" }, { "?!", L"⁈" }, { "??", L"⁇" },
	{ "A", L"ÀÁÂÃÄÅĀĂĄǍǞǠǺȀȂȦḀẠẢẤẦẨẪẬẮẰẲẴẶ" }, { "AE", L"Æ" }, { "B", L"ḂḄḆ" }, { "C", L"ÇĆĈĊČḈ" },
	{ "D", L"ÐĎĐḊḌḎḐḒ" }, { "DZ", L"ǄǱ" }, { "Dz", L"ǅǲ" }, { "E", L"ÈÉÊËĒĔĖĘĚȄȆȨḔḖḘḚḜẸẺẼẾỀỂỄỆ" }, { "EUR", L"€" },
	{ "F", L"Ḟ" }, { "G", L"ĜĞĠĢǦǴḠ" }, { "GBP", L"£" }, { "H", L"ĤĦȞḢḤḦḨḪ" }, { "I", L"ÌÍÎÏĨĪĬĮİǏȈȊḬḮỈỊ" },
	{ "IJ", L"Ĳ" }, { "INR", L"₹" }, { "J", L"Ĵ" }, { "JPY", L"¥" }, { "K", L"ĶǨḰḲḴ" }, { "L", L"ĹĻĽĿŁḶḸḺḼ" },
	{ "LJ", L"Ǉ" }, { "Lj", L"ǈ" }, { "M", L"ḾṀṂ" }, { "N", L"ÑŃŅŇŊǸṄṆṈṊ" }, { "NJ", L"Ǌ" }, { "Nj", L"ǋ" },
	{ "No", L"№" }, { "O", L"ÒÓÔÕÖØŌŎŐƠǑǪǬȌȎȪȬȮȰṌṎṐṒỌỎỐỒỔỖỘỚỜỞỠỢ" }, { "OE", L"Œ" }, { "P", L"ṔṖ" },
	{ "R", L"ŔŖŘȐȒṘṚṜṞ" }, { "RUB", L"₽" }, { "S", L"ŚŜŞŠȘṠṢṤṦṨ" }, { "SS", L"ẞ" }, { "T", L"ŢŤŦȚṪṬṮṰ" },
	{ "TH", L"Þ" }, { "U", L"ÙÚÛÜŨŪŬŮŰŲƯǓǕǗǙǛȔȖṲṴṶṸṺỤỦỨỪỬỮỰ" }, { "V", L"ṼṾ" }, { "W", L"ŴẀẂẄẆẈ" }, { "X", L"ẊẌ" },
	{ "Y", L"ÝŶŸȲẎỲỴỶỸ" }, { "Z", L"ŹŻŽẐẒẔ" }, { "\"", L"“”‟" }, { "^", L"ˆ" },
	{ "a", L"ªàáâãäåāăąǎǟǡǻȁȃȧḁạảấầẩẫậắằẳẵặ" }, { "ae", L"æ" }, { "b", L"ḃḅḇ" }, { "c", L"¢çćĉċčḉ" },
	{ "d", L"ðďđḋḍḏḑḓ" }, { "dz", L"ǆǳ" }, { "e", L"èéêëēĕėęěȅȇȩḕḗḙḛḝẹẻẽếềểễệ" }, { "f", L"ƒḟ" }, { "ff", L"ﬀ" },
	{ "ffi", L"ﬃ" }, { "ffl", L"ﬄ" }, { "fi", L"ﬁ" }, { "fl", L"ﬂ" }, { "g", L"ĝğġģǧǵḡ" }, { "h", L"ĥħȟḣḥḧḩḫẖ" },
	{ "i", L"ìíîïĩīĭįıǐȉȋḭḯỉị" }, { "ij", L"ĳ" }, { "j", L"ĵǰ" }, { "k", L"ķǩḱḳḵ" }, { "l", L"ĺļľŀłḷḹḻḽ" },
	{ "lj", L"ǉ" }, { "m", L"ḿṁṃ" }, { "n", L"ñńņňŋǹṅṇṉṋ" }, { "nj", L"ǌ" },
	{ "o", L"ºòóôõöøōŏőơǒǫǭȍȏȫȭȯȱṍṏṑṓọỏốồổỗộớờởỡợ•" }, { "oe", L"œ" }, { "p", L"ṕṗ" }, { "q", L"ĸ" },
	{ "r", L"ŕŗřȑȓṙṛṝṟ" }, { "s", L"śŝşšſșṡṣṥṧṩẛ" }, { "ss", L"ß" }, { "t", L"ţťŧțṫṭṯṱẗ" }, { "th", L"þ" },
	{ "u", L"µùúûüũūŭůűųưǔǖǘǚǜȕȗṳṵṷṹṻụủứừửữự" }, { "v", L"ṽṿ" }, { "w", L"ŵẁẃẅẇẉẘ" }, { "x", L"×ẋẍ" },
	{ "y", L"ýÿŷȳẏẙỳỵỷỹ" }, { "z", L"źżžẑẓẕ" }, { "|", L"¦" }, { "~", L"˜" },
};

static struct codec {
	char name[64];
	enum form form;
	enum order order;
	const wchar_t *upper_half;
	iconv_t decoder;
} from, to;

static bool omit, ignore, transliterate; /* -c, //IGNORE, //TRANSLIT */
static int status;
static FILE *output;

/* Encoding names */

/* Compares up to a space or slash, ignoring case and punctuation. */
static bool same_name(const char *a, const char *b)
{
	for (;; a++, b++) {
		a += strspn(a, "-_.");
		b += strspn(b, "-_.");
		if (strchr(" /", *a) || strchr(" /", *b))
			return strchr(" /", *a) && strchr(" /", *b);
		if (toupper((unsigned char)*a) != toupper((unsigned char)*b))
			return false;
	}
}

static const char *next_name(const char *names)
{
	names += strcspn(names, " ");
	return *names ? names + 1 : 0;
}

static struct encoding find_encoding(const char *wanted)
{
	for (size_t i = 0; i < COUNT(encodings); i++)
		for (const char *name = encodings[i].names; name; name = next_name(name))
			if (same_name(name, wanted))
				return encodings[i];
	return (struct encoding){ wanted };
}

static void list_encodings(void)
{
	for (size_t i = 0; i < COUNT(encodings); i++)
		for (const char *name = encodings[i].names; name; name = next_name(name))
			printf("%.*s//\n", (int)strcspn(name, " "), name);
}

static int unit_size(const struct codec *codec)
{
	return codec->form == UTF32 ? 4 : codec->form == UTF16 || codec->form == UCS2 ? 2 : 1;
}

static struct codec open_codec(const char *name)
{
	struct encoding encoding = find_encoding(*name && *name != '/' ? name : nl_langinfo(CODESET));
	struct codec codec = { .form = encoding.form, .order = encoding.order, .upper_half = encoding.upper_half };
	snprintf(codec.name, sizeof codec.name, "%.*s", (int)strcspn(encoding.names, " /"), encoding.names);
	if (unit_size(&codec) == 1 && !codec.upper_half)
		codec.decoder = iconv_open("WCHAR_T", codec.name);
	if (codec.decoder == (iconv_t)-1)
		errx(1, "the encoding %s is not supported (iconv -l lists those that are)", name);
	return codec;
}

/* Decoding */

struct decoded {
	int error;	 /* EILSEQ, or EINVAL if more input is needed */
	size_t length;	 /* bytes consumed, or to skip after EILSEQ */
	size_t count;	 /* an escape sequence yields no character, and a few Big5 codes yield two */
	wchar_t text[2];
};

static struct decoded decode_with_musl(iconv_t decoder, const unsigned char *bytes, size_t available)
{
	struct decoded result = { .error = EINVAL };
	for (size_t length = 1; result.error == EINVAL && length <= available; length++) {
		char *in = (char *)bytes, *out = (char *)result.text;
		size_t left = length, space = sizeof result.text;
		result.error = iconv(decoder, &in, &left, &out, &space) == (size_t)-1 ? errno : 0;
		result.length = result.error ? 1 : length;
		result.count = (wchar_t *)out - result.text;
	}
	return result;
}

static uint32_t read_unit(const unsigned char *bytes, int size, enum order order)
{
	uint32_t unit = 0;
	for (int i = 0; i < size; i++)
		unit = unit << 8 | bytes[order == BIG ? i : size - 1 - i];
	return unit;
}

static struct decoded character(uint32_t c, size_t length)
{
	bool valid = c < 0xd800 || (c > 0xdfff && c <= 0x10ffff);
	return (struct decoded){ valid ? 0 : EILSEQ, length, valid, { c } };
}

static struct decoded decode_units(struct codec *codec, const unsigned char *bytes, size_t available)
{
	size_t size = unit_size(codec);
	if (available < size)
		return (struct decoded){ EINVAL };
	if (codec->order == MARKED) {
		codec->order = read_unit(bytes, size, BIG) == 0xfeff ? BIG : LITTLE;
		if (read_unit(bytes, size, codec->order) == 0xfeff)
			return (struct decoded){ .length = size };
	}
	uint32_t unit = read_unit(bytes, size, codec->order);
	if (codec->form == UTF16 && unit >= 0xd800 && unit < 0xdc00) {
		if (available < 4)
			return (struct decoded){ EINVAL };
		uint32_t low = read_unit(bytes + 2, 2, codec->order);
		if (low >= 0xdc00 && low < 0xe000)
			return character(0x10000 + ((unit - 0xd800) << 10) + low - 0xdc00, 4);
	}
	return character(unit, size);
}

/* GB18030 numbers the characters that have no shorter code in Unicode order, and restarts the count at U+10000. */
enum { GB18030_BASIC_COUNT = 39420, GB18030_RESTART = 189000, GB18030_END = GB18030_RESTART + 0x100000 };

/* The character of a four-byte code's number, or 0. */
static uint32_t gb18030_character(iconv_t decoder, uint32_t number)
{
	static uint16_t basic[GB18030_BASIC_COUNT];
	static bool shorter[0x10000];
	if (!basic[0]) {
		for (int code = 0x8140; code <= 0xfefe; code++)
			shorter[decode_with_musl(decoder, (unsigned char[]){ code >> 8, code }, 2).text[0] & 0xffff] = true;
		for (int c = 0x80, count = 0; c < 0x10000 && count < GB18030_BASIC_COUNT; c++)
			if (!shorter[c] && !character(c, 0).error)
				basic[count++] = c;
	}
	if (number < GB18030_BASIC_COUNT)
		return basic[number];
	return number >= GB18030_RESTART && number < GB18030_END ? number - GB18030_RESTART + 0x10000 : 0;
}

static struct decoded decode_gb18030(iconv_t decoder, const unsigned char *bytes)
{
	uint32_t c = 0, number = (((bytes[0] - 0x81) * 10 + bytes[1] - '0') * 126 + bytes[2] - 0x81) * 10 + bytes[3] - '0';
	if (bytes[2] > 0x80 && bytes[2] < 0xff && isdigit(bytes[3]))
		c = gb18030_character(decoder, number);
	return c ? character(c, 4) : (struct decoded){ EILSEQ, 1 };
}

/* musl would turn these pairs of bytes into unrelated characters. */
static bool is_invalid_shift_jis(unsigned char lead, unsigned char trail)
{
	bool is_pair = (lead > 0x80 && lead < 0xa0) || lead >= 0xe0;
	return is_pair && (lead > 0xea || trail < 0x40 || trail == 0x7f || trail > 0xfc);
}

static struct decoded decode(struct codec *codec, const unsigned char *bytes, size_t available)
{
	if (unit_size(codec) > 1)
		return decode_units(codec, bytes, available);
	if (*bytes < 0x80 && (codec->form == UTF8 || codec->upper_half))
		return character(*bytes, 1);
	if (codec->upper_half)
		return character(codec->upper_half[*bytes - 0x80], 1);
	if (codec->form == GB18030 && available >= 4 && *bytes > 0x80 && isdigit(bytes[1]))
		return decode_gb18030(codec->decoder, bytes);
	if (codec->form == SHIFT_JIS && available >= 2 && is_invalid_shift_jis(bytes[0], bytes[1]))
		return (struct decoded){ EILSEQ, 1 };
	return decode_with_musl(codec->decoder, bytes, available);
}

/* Encoding */

/* The bytes of each character in the output encoding, as a big-endian number; 0 if it has none. */
static uint32_t codes[0x110000];

/* musl decodes supersets of EUC-KR and Big5, whose additions other programs would reject. */
static bool is_extension(const unsigned char *bytes)
{
	if (!strcmp(to.name, "EUC-KR"))
		return bytes[0] < 0xa1 || bytes[1] < 0xa1;
	return !strcmp(to.name, "BIG5") && (bytes[0] < 0xa1 || bytes[0] > 0xf9);
}

static void build_codes(void)
{
	struct codec codec = to.form == ISO2022 ? open_codec("EUC-JP") : to;
	for (uint32_t code = 1; code <= 0xffff; code++) {
		unsigned char bytes[] = { code >> 8, code };
		size_t length = code > 0xff ? 2 : 1;
		struct decoded result = decode(&codec, bytes + 2 - length, length);
		if (result.error || result.length != length || result.count != 1 || (length == 2 && is_extension(bytes)))
			continue;
		if (result.text[0] && (size_t)result.text[0] < COUNT(codes) && !codes[result.text[0]])
			codes[result.text[0]] = code;
	}
	for (uint32_t n = 0; to.form == GB18030 && n < GB18030_END; n++) {
		uint32_t c = gb18030_character(to.decoder, n);
		if (c)
			codes[c] = 0x81308130 + (n / 12600 << 24 | n / 1260 % 10 << 16 | n / 10 % 126 << 8 | n % 10);
	}
	if (to.form == SHIFT_JIS || !strcmp(to.name, "EUC-JP")) {
		codes[L'¥'] = '\\';
		codes[L'‾'] = '~';
		codes[L'＼'] = to.form == SHIFT_JIS ? 0x815f : 0xa1c0;
	}
}

static void write_unit(uint32_t unit, int size, enum order order)
{
	for (int i = 0; i < size; i++)
		putc_unlocked(unit >> 8 * (order == BIG ? size - 1 - i : i) & 0xff, output);
}

/* Switches ISO-2022-JP between ASCII and two-byte characters. */
static void shift(bool two_bytes)
{
	static bool current;
	if (two_bytes != current)
		fputs(two_bytes ? "\033$B" : "\033(B", output);
	current = two_bytes;
}

/* Writes a character, or returns false if the output encoding lacks it. */
static bool encode(uint32_t c)
{
	if (to.form == UTF8) {
		int rest = (c >= 0x80) + (c >= 0x800) + (c >= 0x10000);
		putc_unlocked(("\x00\xc0\xe0\xf0"[rest] & 0xff) | c >> 6 * rest, output);
		while (rest--)
			putc_unlocked(0x80 | (c >> 6 * rest & 0x3f), output);
		return true;
	}
	if (unit_size(&to) > 1) {
		if (to.order == MARKED) {
			to.order = LITTLE;
			encode(0xfeff);
		}
		if (c > 0xffff && to.form == UCS2)
			return false;
		if (c > 0xffff && to.form == UTF16)
			return encode(0xd800 + ((c - 0x10000) >> 10)) && encode(0xdc00 + (c & 0x3ff));
		write_unit(c, unit_size(&to), to.order);
		return true;
	}
	uint32_t code = c < COUNT(codes) ? codes[c] : 0;
	if (c && !code)
		return false;
	if (to.form == ISO2022) {
		if (code > 0x7f && code < 0xa1a1)
			return false;
		shift(code > 0x7f);
		code &= 0x7f7f;
	}
	write_unit(code, code > 0xffff ? 4 : code > 0xff ? 2 : 1, BIG);
	return true;
}

static void approximate(wchar_t c)
{
	const char *text = "?";
	if (c >= 0x300 && c <= 0x36f) /* combining accents */
		return;
	if (c >= 0xff01 && c <= 0xff5e && encode(c - 0xff01 + '!')) /* full-width ASCII */
		return;
	for (size_t i = 0; i < COUNT(approximations); i++)
		if (wcschr(approximations[i].characters, c))
			text = approximations[i].ascii;
	while (*text)
		encode(*text++);
}

/* Files */

/* Writes what was decoded. Returns false if any of it was invalid or had to be dropped. */
static bool write_decoded(const struct decoded *decoded)
{
	for (size_t i = 0; i < decoded->count; i++) {
		if (encode(decoded->text[i]))
			continue;
		if (!transliterate)
			return false;
		approximate(decoded->text[i]);
	}
	return !decoded->error;
}

/* Returns false if it stopped before the end of the input. */
static bool convert(int fd, const char *name)
{
	static unsigned char buffer[65536];
	struct codec codec = from;
	size_t left = 0, position = 0;
	ssize_t received;
	while ((received = read(fd, buffer + left, sizeof buffer - left)) > 0) {
		unsigned char *next = buffer;
		left += received;
		while (left) {
			struct decoded decoded = decode(&codec, next, left);
			if (decoded.error == EINVAL)
				break;
			if (!write_decoded(&decoded) && !omit) {
				if (!ignore || !status)
					warnx("%s: illegal input sequence at position %zu: %s %s", name, position,
					      decoded.error ? "not valid" : "no such character in", decoded.error ? from.name : to.name);
				if (!ignore)
					return false;
				status = 1;
			}
			next += decoded.length;
			position += decoded.length;
			left -= decoded.length;
		}
		memmove(buffer, next, left);
		if (fflush(output) || ferror(output))
			err(1, "cannot write");
	}
	if (received < 0)
		warn("cannot read %s", name);
	else if (left)
		warnx("%s: incomplete character at the end of the input", name);
	return !received && !left;
}

/* Returns whether every input was read to its end. An input that cannot be opened does not stop the others. */
static bool convert_all(char **inputs)
{
	bool complete = true;
	for (; *inputs; inputs++) {
		bool standard = !strcmp(*inputs, "-");
		int fd = standard ? STDIN_FILENO : open(*inputs, O_RDONLY);
		if (fd < 0) {
			warn("cannot open %s", *inputs);
			complete = false;
			continue;
		}
		if (!convert(fd, standard ? "standard input" : *inputs))
			return false;
		shift(false);
		if (!standard)
			close(fd);
	}
	return complete;
}

/* Whether opening the output early could lose data: it may also be an input, or an input is missing. */
static bool must_defer(const char *path, char **inputs)
{
	struct stat target, input;
	if (stat(path, &target) || !S_ISREG(target.st_mode))
		return false;
	for (; *inputs; inputs++) {
		if (strcmp(*inputs, "-") ? stat(*inputs, &input) : fstat(STDIN_FILENO, &input))
			return true;
		if (S_ISFIFO(input.st_mode) || (input.st_dev == target.st_dev && input.st_ino == target.st_ino))
			return true; /* a pipe may be fed from the output file */
	}
	return false;
}

/* Keeps the file's owner, mode and links. Space is reserved first, so that a full disk leaves the old contents. */
static void overwrite(const char *path, const char *data, size_t size)
{
	FILE *file = fopen(path, "r+");
	if (!file || (size && fallocate(fileno(file), FALLOC_FL_KEEP_SIZE, 0, size) && (errno == ENOSPC || errno == EDQUOT)))
		err(1, "cannot write %s", path);
	if (fwrite(data, 1, size, file) != size || fflush(file) || ftruncate(fileno(file), size) || fclose(file))
		err(1, "cannot write %s", path);
}

int main(int argc, char **argv)
{
	static const struct option options[] = {
		{ "from-code", required_argument, 0, 'f' }, { "to-code", required_argument, 0, 't' },
		{ "output", required_argument, 0, 'o' }, { "list", no_argument, 0, 'l' }, { "silent", no_argument, 0, 's' },
		{ "verbose", no_argument, 0, 's' }, { "help", no_argument, 0, 'h' }, { "usage", no_argument, 0, 'h' },
		{ "version", no_argument, 0, 'V' }, { 0 },
	};
	const char *from_name = "", *to_name = "", *path = 0;
	setlocale(LC_ALL, "");
	for (int option; (option = getopt_long(argc, argv, "cf:t:o:lsV", options, 0)) != -1;)
		switch (option) {
		case 'c': omit = true; break;
		case 'f': from_name = optarg; break;
		case 't': to_name = optarg; break;
		case 'o': path = strcmp(optarg, "-") ? optarg : 0; break;
		case 's': break;
		case 'l': list_encodings(); return 0;
		case 'h': fputs(usage, stdout); return 0;
		case 'V': puts("iconv (cairn, musl libc)"); return 0;
		default: fputs(usage, stderr); return 1;
		}
	from = open_codec(from_name);
	to = open_codec(to_name);
	ignore = strcasestr(to_name, "IGNORE");
	transliterate = strcasestr(to_name, "TRANSLIT");
	if (to.form != UTF8 && unit_size(&to) == 1)
		build_codes();

	char *standard_input[] = { "-", 0 }, **inputs = optind < argc ? argv + optind : standard_input, *data = 0;
	size_t size = 0;
	bool deferred = path && must_defer(path, inputs);
	output = deferred ? open_memstream(&data, &size) : path ? fopen(path, "w") : stdout;
	if (!output)
		err(1, "cannot open %s", path);
	bool complete = convert_all(inputs);
	if (ferror(output) || fclose(output))
		err(1, "cannot write");
	if (deferred && !complete)
		errx(1, "%s was not changed", path);
	if (deferred)
		overwrite(path, data, size);
	return complete ? status : 1;
}
