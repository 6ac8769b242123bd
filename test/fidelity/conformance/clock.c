/*
 * Loaded into a server (LD_PRELOAD), this gives it the time written in $CLOCK_FILE, in ms: int64 wall clock, int64
 * monotonic clock. It also writes there which file had the last fsync and how long it was then (int64, int64): what a
 * power cut leaves.
 *
 * Connections that the server opens send small messages at once. Redis forgets to ask for that when a replica resumes, and
 * its acknowledgements are up to 40 ms of real time late, in which no time passes on its clock.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static volatile int64_t *shared;

__attribute__((constructor)) static void attach(void) {
  const char *path = getenv("CLOCK_FILE");
  int file = path ? open(path, O_RDWR) : -1;
  if (file < 0) return;
  void *at = mmap(0, 32, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  close(file);
  if (at != MAP_FAILED) shared = at;
}

int clock_gettime(clockid_t id, struct timespec *out) {
  if (!shared || id == CLOCK_PROCESS_CPUTIME_ID || id == CLOCK_THREAD_CPUTIME_ID)
    return syscall(SYS_clock_gettime, id, out);
  int64_t ms = id == CLOCK_REALTIME || id == CLOCK_REALTIME_COARSE ? shared[0] : shared[1];
  out->tv_sec = ms / 1000;
  out->tv_nsec = ms % 1000 * 1000000;
  return 0;
}

int gettimeofday(struct timeval *restrict out, void *restrict zone) {
  struct timespec at;
  clock_gettime(CLOCK_REALTIME, &at);
  out->tv_sec = at.tv_sec;
  out->tv_usec = at.tv_nsec / 1000;
  return 0;
}

time_t time(time_t *out) {
  struct timespec at;
  clock_gettime(CLOCK_REALTIME, &at);
  if (out) *out = at.tv_sec;
  return at.tv_sec;
}

/* A thread that works in the background need not wait long where time stands still. */
int usleep(useconds_t us) {
  struct timespec pause = {0, (shared && us > 50 ? 50 : us % 1000000) * 1000};
  if (!shared) pause.tv_sec = us / 1000000;
  return nanosleep(&pause, 0);
}

int fdatasync(int file) {
  struct stat stat;
  if (shared && fstat(file, &stat) == 0) {
    shared[2] = stat.st_ino;
    shared[3] = stat.st_size;
  }
  return 0;
}

int connect(int file, const struct sockaddr *address, socklen_t length) {
  int yes = 1;
  if (address->sa_family == AF_INET) setsockopt(file, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
  return syscall(SYS_connect, file, address, length);
}
