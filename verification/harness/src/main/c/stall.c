/*
 * A disk that stalls, for LD_PRELOAD: while the file $HARNESS_STALL exists, each write and sync of a regular file waits. The log goes on.
 * While the file $HARNESS_SLOW exists, each sync takes 2 s.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

static int answering(int file) {
  const char *sign = getenv("HARNESS_STALL");
  int before = errno;
  struct stat kind;
  while (sign && file > STDERR_FILENO && access(sign, F_OK) == 0 && fstat(file, &kind) == 0 && S_ISREG(kind.st_mode)) {
    usleep(50000);
  }
  errno = before;
  return file;
}

static int slow(int file) {
  const char *sign = getenv("HARNESS_SLOW");
  int before = errno;
  if (sign && access(sign, F_OK) == 0) {
    sleep(2);
  }
  errno = before;
  return file;
}

int fsync(int file) { return syscall(SYS_fsync, slow(answering(file))); }

int fdatasync(int file) { return syscall(SYS_fdatasync, slow(answering(file))); }

ssize_t write(int file, const void *bytes, size_t count) { return syscall(SYS_write, answering(file), bytes, count); }

ssize_t writev(int file, const struct iovec *parts, int count) { return syscall(SYS_writev, answering(file), parts, count); }

ssize_t pwrite64(int file, const void *bytes, size_t count, off64_t at) { return syscall(SYS_pwrite64, answering(file), bytes, count, at); }
