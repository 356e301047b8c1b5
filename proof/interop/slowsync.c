// Becomes a command whose every fsync and fdatasync is delayed; see the script beside this file.
// A seccomp filter does it, so it works for Go programs too. Needs Linux 5.19.
#define _GNU_SOURCE
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <pthread.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static int listener;
static const char *file;

// Each process draws anew every second: fast, slow and very slow disks, so members differ and change their ways.
static long varying(void) {
    static const long micros[] = {0, 0, 2000, 2000, 5000, 10000, 20000, 60000};
    uint64_t draw = ((uint64_t) time(NULL) << 24 ^ getpid()) * 0x9E3779B97F4A7C15;
    return micros[(draw ^ draw >> 32) * 0x9E3779B97F4A7C15 >> 61];
}

static long delay(void) {
    if (strcmp(file, "--varying") == 0) return varying();
    long micros = 0;
    FILE *f = fopen(file, "r");
    if (f && fscanf(f, "%ld", &micros) != 1) micros = 0;
    if (f) fclose(f);
    return micros;
}

// Whether the file asks to delay this sync: it may name how the path must end.
static int concerns(const struct seccomp_notif *call) {
    char ending[256] = "", link[64], path[4096];
    FILE *f = fopen(file, "r");
    int named = f && fscanf(f, "%*d %255s", ending) == 1;
    if (f) fclose(f);
    if (!named) return 1;
    snprintf(link, sizeof link, "/proc/%u/fd/%d", call->pid, (int) call->data.args[0]);
    ssize_t length = readlink(link, path, sizeof path), tail = strlen(ending);
    return length >= tail && memcmp(path + length - tail, ending, tail) == 0;
}

static void release(uint64_t id) {
    struct seccomp_notif_resp go = {.id = id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
    ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &go);
}

// A long wait ends early once the file asks for less.
static void *hold(void *id) {
    for (long waited = 0, left; (left = delay() - waited) > 0;) {
        long step = left < 50000 ? left : 50000;
        usleep(step);
        waited += step;
    }
    release((uintptr_t) id);
    return NULL;
}

int main(int argc, char **argv) {
    if (argc < 3) return fprintf(stderr, "usage: slowsync FILE|--varying COMMAND…\n"), 2;
    file = argv[1];
    struct sock_filter rules[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fsync, 2, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fdatasync, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF),
    };
    struct sock_fprog program = {sizeof rules / sizeof *rules, rules};
    prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV, &program);
    if (listener < 0) return perror("seccomp"), 1;
    pid_t command = getpid();
    if (fork() != 0) {
        close(listener);
        execvp(argv[2], argv + 2);
        return perror(argv[2]), 127;
    }
    while (getppid() == command) {
        struct pollfd ready = {listener, POLLIN, 0};
        struct seccomp_notif call = {0};
        if (poll(&ready, 1, 500) <= 0 || ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) < 0) continue;
        pthread_t thread;
        if (!concerns(&call)) release(call.id);
        else if (pthread_create(&thread, NULL, hold, (void *) (uintptr_t) call.id) == 0) pthread_detach(thread);
    }
    return 0;
}
