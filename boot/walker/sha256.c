/* sha256.c: SHA-256 (FIPS 180-4) of bytes that arrive in pieces. One hash is computed at a time.
 *
 * Stage 0's tool only compares a whole file with a known hash, and takes several times as long. The constants need no
 * review: with a wrong one, no archive would have the hash that its ADD line names. */

int round_constants[64], state[8], w[64];
char block[64];
int hashed;                             /* the number of bytes so far, which stays below 2 GiB */

/* Reads words of eight digits, each followed by a space, and returns the place for the next. */
int *read_words(int *to, char *text) {
    for (; *text; text++)
        if (*text == ' ') to++;
        else *to = *to << 4 | (*text <= '9' ? *text - '0' : *text - 'a' + 10);
    return to;
}

void begin_hash() {
    int *k = round_constants;
    k = read_words(k, "428a2f98 71374491 b5c0fbcf e9b5dba5 3956c25b 59f111f1 923f82a4 ab1c5ed5 ");
    k = read_words(k, "d807aa98 12835b01 243185be 550c7dc3 72be5d74 80deb1fe 9bdc06a7 c19bf174 ");
    k = read_words(k, "e49b69c1 efbe4786 0fc19dc6 240ca1cc 2de92c6f 4a7484aa 5cb0a9dc 76f988da ");
    k = read_words(k, "983e5152 a831c66d b00327c8 bf597fc7 c6e00bf3 d5a79147 06ca6351 14292967 ");
    k = read_words(k, "27b70a85 2e1b2138 4d2c6dfc 53380d13 650a7354 766a0abb 81c2c92e 92722c85 ");
    k = read_words(k, "a2bfe8a1 a81a664b c24b8b70 c76c51a3 d192e819 d6990624 f40e3585 106aa070 ");
    k = read_words(k, "19a4c116 1e376c08 2748774c 34b0bcb5 391c0cb3 4ed8aa4a 5b9cca4f 682e6ff3 ");
    k = read_words(k, "748f82ee 78a5636f 84c87814 8cc70208 90befffa a4506ceb bef9a3f7 c67178f2 ");
    read_words(state, "6a09e667 bb67ae85 3c6ef372 a54ff53a 510e527f 9b05688c 1f83d9ab 5be0cd19 ");
    hashed = 0;
}

/* Rotations are written out, because calls are slow under emulation. `>>` keeps the sign, which the masks remove. */
void mix(char *bytes) {
    int a = state[0], b = state[1], c = state[2], d = state[3], e = state[4], f = state[5], g = state[6], h = state[7];
    int i, x, y, *word = w;
    for (i = 0; i < 64; i++, word++) {
        if (i < 16) {
            *word = bytes[0] << 24 | (bytes[1] & 255) << 16 | (bytes[2] & 255) << 8 | bytes[3] & 255;
            bytes = bytes + 4;
        } else {
            x = word[-15];
            y = word[-2];
            *word = word[-16] + word[-7]
                  + (x >> 7 & 0x1ffffff ^ x << 25 ^ x >> 18 & 0x3fff ^ x << 14 ^ x >> 3 & 0x1fffffff)
                  + (y >> 17 & 0x7fff ^ y << 15 ^ y >> 19 & 0x1fff ^ y << 13 ^ y >> 10 & 0x3fffff);
        }
        x = (e >> 6 & 0x3ffffff ^ e << 26 ^ e >> 11 & 0x1fffff ^ e << 21 ^ e >> 25 & 0x7f ^ e << 7)
          + (e & f ^ ~e & g) + h + round_constants[i] + *word;
        y = (a >> 2 & 0x3fffffff ^ a << 30 ^ a >> 13 & 0x7ffff ^ a << 19 ^ a >> 22 & 0x3ff ^ a << 10)
          + (a & b ^ a & c ^ b & c);
        h = g; g = f; f = e; e = d + x;
        d = c; c = b; b = a; a = x + y;
    }
    state[0] += a; state[1] += b; state[2] += c; state[3] += d;
    state[4] += e; state[5] += f; state[6] += g; state[7] += h;
}

void hash_byte(int byte) {
    block[hashed++ & 63] = byte;
    if (!(hashed & 63)) mix(block);
}

void hash(char *bytes, int n) {
    for (; n >= 64 && !(hashed & 63); n -= 64, hashed += 64, bytes = bytes + 64) mix(bytes);
    while (n--) hash_byte(*bytes++);
}

/* Returns "sha256:" and 64 digits. */
char *end_hash() {
    char *digest = alloc(72);
    int i, size = hashed;
    hash_byte(128);
    while ((hashed & 63) != 56) hash_byte(0);
    for (i = 0; i < 3; i++) hash_byte(0);
    hash_byte(size >> 29);
    for (i = 24; i >= 0; i -= 8) hash_byte(size << 3 >> i);
    copy(digest, "sha256:", 7);
    for (i = 0; i < 64; i++) digest[7 + i] = "0123456789abcdef"[state[i / 8] >> 28 - i % 8 * 4 & 15];
    return digest;
}

char *digest_of(char *text) {
    begin_hash();
    hash(text, length(text));
    return end_hash();
}
