// Four threads allocate and free blocks of up to 512 bytes. One block in 64 is freed by another thread.
#include <pthread.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

enum { THREADS = 4, LIVE = 4096, ROUNDS = 10000000 };
static void *_Atomic passed_on[256];

static void *work(void *seed)
{
	unsigned char *blocks[LIVE] = { 0 };
	uint64_t random = (uintptr_t)seed, sum = 0;
	for (int round = 0; round < ROUNDS; round++) {
		random = random * 6364136223846793005u + 1;
		unsigned char **slot = blocks + (random >> 40) % LIVE;
		if (*slot) sum += **slot;
		free(round % 64 ? *slot : atomic_exchange(passed_on + (random >> 56), *slot));
		*slot = malloc(1 + (random >> 24) % 512);
		**slot = round;
	}
	return (void *)(uintptr_t)sum;
}

int main(void)
{
	pthread_t threads[THREADS];
	for (uintptr_t i = 0; i < THREADS; i++) pthread_create(threads + i, 0, work, (void *)i);
	for (int i = 0; i < THREADS; i++) {
		void *sum;
		pthread_join(threads[i], &sum);
		printf("%ju\n", (uintmax_t)(uintptr_t)sum);
	}
}
