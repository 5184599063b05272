/* SHA-256, as FIPS 180-4 defines it. The names of the variables are those of the standard. */
#include "scenarios/language/text/digest.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "sim/assert.h"

static const uint32_t K[64] = {
    0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5,
    0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174,
    0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
    0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967,
    0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85,
    0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
    0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
    0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2,
};

static uint32_t rotated(uint32_t x, unsigned bits)
{
    return x >> bits | x << (32 - bits);
}

static void prepare(uint32_t w[64], const unsigned char *block)
{
    for (unsigned t = 0; t < 16; t++, block += 4)
        w[t] = (uint32_t) block[0] << 24 | (uint32_t) block[1] << 16 | (uint32_t) block[2] << 8
               | block[3];
    for (unsigned t = 16; t < 64; t++) {
        uint32_t s0 = rotated(w[t - 15], 7) ^ rotated(w[t - 15], 18) ^ w[t - 15] >> 3;
        uint32_t s1 = rotated(w[t - 2], 17) ^ rotated(w[t - 2], 19) ^ w[t - 2] >> 10;
        w[t] = w[t - 16] + s0 + w[t - 7] + s1;
    }
}

static void add_block(struct digest *digest)
{
    uint32_t w[64], *state = digest->state;
    uint32_t a = state[0], b = state[1], c = state[2], d = state[3];
    uint32_t e = state[4], f = state[5], g = state[6], h = state[7];
    prepare(w, digest->block);
    for (unsigned t = 0; t < 64; t++) {
        uint32_t s1 = rotated(e, 6) ^ rotated(e, 11) ^ rotated(e, 25);
        uint32_t s0 = rotated(a, 2) ^ rotated(a, 13) ^ rotated(a, 22);
        uint32_t choice = (e & f) ^ (~e & g);
        uint32_t majority = (a & b) ^ (a & c) ^ (b & c);
        uint32_t t1 = h + s1 + choice + K[t] + w[t];
        h = g;
        g = f;
        f = e;
        e = d + t1;
        d = c;
        c = b;
        b = a;
        a = t1 + s0 + majority;
    }
    const uint32_t v[8] = {a, b, c, d, e, f, g, h};
    for (unsigned i = 0; i < 8; i++)
        state[i] += v[i];
}

void digest_begin(struct digest *d)
{
    *d = (struct digest){.state = {0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f,
                                   0x9b05688c, 0x1f83d9ab, 0x5be0cd19}};
}

void digest_add(struct digest *d, const void *data, size_t length)
{
    const unsigned char *from = data;
    while (length > 0) {
        size_t used = d->length % sizeof d->block, room = sizeof d->block - used;
        size_t taken = length < room ? length : room;
        memcpy(d->block + used, from, taken);
        d->length += taken;
        from += taken;
        length -= taken;
        if (taken == room)
            add_block(d);
    }
}

void digest_end(struct digest *d, char text[DIGEST_TEXT_SIZE])
{
    static const unsigned char padding[64] = {0x80};
    uint64_t bits = d->length * 8;
    unsigned char length[8];
    for (unsigned i = 0; i < 8; i++)
        length[i] = (unsigned char) (bits >> (56 - 8 * i));
    digest_add(d, padding, 1 + (119 - d->length % 64) % 64);
    digest_add(d, length, sizeof length);
    sim_assert(d->length % 64 == 0);
    (void) snprintf(text, DIGEST_TEXT_SIZE, "%08" PRIx32 "%08" PRIx32, d->state[0], d->state[1]);
}

void digest_of(const void *data, size_t length, char text[DIGEST_TEXT_SIZE])
{
    struct digest digest;
    digest_begin(&digest);
    digest_add(&digest, data, length);
    digest_end(&digest, text);
}
