/* LD_PRELOAD shim. Every fsync takes 20 ms longer, and appends a byte to the file COUNTER. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

int fsync(int fd) {
    int counter = open(COUNTER, O_WRONLY | O_APPEND | O_CREAT, 0600);
    if (write(counter, ".", 1) != 1) return -1;
    close(counter);
    usleep(20000);
    return syscall(SYS_fsync, fd);
}
