/* Makes each fsync and fdatasync of a process slower by SYNC_DELAY_MS, as on a cloud disk. benchmarks/compare loads it by LD_PRELOAD. */
#define _GNU_SOURCE
#include <errno.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static int slowly(long call, int file) {
  const char *setting = getenv("SYNC_DELAY_MS");
  long millis = setting ? atol(setting) : 0;
  struct timespec left = {millis / 1000, millis % 1000 * 1000000};
  while (nanosleep(&left, &left) != 0 && errno == EINTR) {
  }
  return syscall(call, file);
}

int fsync(int file) { return slowly(SYS_fsync, file); }

int fdatasync(int file) { return slowly(SYS_fdatasync, file); }
