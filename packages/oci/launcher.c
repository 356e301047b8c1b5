/*
 * Takes the place of a program's launcher script in an image without a shell. The packager compiles it for each
 * program, and defines the strings PROGRAM, JAVA, OPTIONS, CACHE, CLASS_PATH, MAIN_CLASS and CONSOLE.
 */
#define _GNU_SOURCE
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

enum { FIXED_WORDS = 9, CANNOT_RUN = 126 };

static const char *variable(const char *name) {
    const char *value = getenv(name);
    return value ? value : "";
}

/* As in bin/binnacle. */
static int needs_console(const char *word) {
    static const char *const commands[] = {"audit", "console", "get", "put-back", "export", "import", NULL};
    const char *const *command = commands;
    while (*command && strcmp(*command, word) != 0) command++;
    return *command != NULL;
}

/* As in bin/.host. Returns 0 if memory has run out. */
static int hide_host_settings(void) {
    static const char *const names[] = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "LC_ALL", NULL};
    for (const char *const *name = names; *name; name++) {
        char *saved;
        if (asprintf(&saved, "_BINNACLE_HOST_%s=%s%s", *name, getenv(*name) ? "=" : "", variable(*name)) < 0) return 0;
        putenv(saved);
        unsetenv(*name);
    }
    return setenv("LC_ALL", "C.UTF-8", 1) == 0;
}

int main(int count, char **arguments) {
    if (mmap(NULL, 1, PROT_WRITE | PROT_EXEC, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0) == MAP_FAILED) {
        perror(PROGRAM ": Java needs executable memory: set MemoryDenyWriteExecute=no, or allow execmem");
        return CANNOT_RUN;
    }
    for (int at = 1; at < count && strcmp(PROGRAM, "binnacle") == 0; at++) {
        if (!needs_console(arguments[at])) continue;
        execv(CONSOLE, arguments);
        perror(PROGRAM ": cannot run " CONSOLE);
        return CANNOT_RUN;
    }
    if (strcmp(PROGRAM, "etcdbrctl") == 0 || strstr(PROGRAM, "console")) setenv("MALLOC_ARENA_MAX", "2", 0);
    if (!getcwd(NULL, 0) && chdir("/proc/self/fdinfo") != 0) perror(PROGRAM); /* as in bin/.host */
    if (strcmp(PROGRAM, "etcd") == 0) setenv("_BINNACLE_IMAGE", "/", 1); /* see ImageLayouts */

    char *added = strdup(variable("BINNACLE_JAVA_OPTS"));
    char **line = added ? calloc(FIXED_WORDS + strlen(added) + count, sizeof *line) : NULL;
    if (!line || !hide_host_settings()) {
        perror(PROGRAM);
        return CANNOT_RUN;
    }
    char **next = line;
    *next++ = arguments[0];
    *next++ = "@" OPTIONS;
    *next++ = strcmp(variable("BINNACLE_AOT"), "off") == 0 ? "-XX:AOTMode=off" : "-XX:AOTMode=auto";
    *next++ = "-XX:AOTCache=" CACHE;
    for (char *word = strtok(added, " \t\n"); word; word = strtok(NULL, " \t\n")) *next++ = word;
    *next++ = "-cp";
    *next++ = CLASS_PATH;
    *next++ = MAIN_CLASS;
    if (strcmp(PROGRAM, "binnacle-console") == 0 && (count < 2 || *arguments[1] == '-')) *next++ = "console";
    for (int at = 1; at < count; at++) *next++ = arguments[at];
    execv(JAVA, line);
    perror(PROGRAM ": cannot run " JAVA);
    return CANNOT_RUN;
}
