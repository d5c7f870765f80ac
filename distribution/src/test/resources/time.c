/* OpenSSL reads the date by time(). Linked with the harness's clock.c, this function gives the shifted date too. */
#include <time.h>

time_t time(time_t *result) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    if (result) {
        *result = now.tv_sec;
    }
    return now.tv_sec;
}
