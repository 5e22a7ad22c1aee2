/* Mounts the usual file systems, runs one program, and resets the machine when that ends. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <net/if.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/reboot.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <termios.h>
#include <unistd.h>

#include <linux/vm_sockets.h>

/* Nitro and Firecracker end a machine when it resets. */
static _Noreturn void shut_down(void)
{
	tcdrain(STDERR_FILENO);
	sync();
	reboot(RB_AUTOBOOT);
	exit(1);
}

static void require(int succeeded, const char *what)
{
	if (!succeeded) {
		fprintf(stderr, "init: %s: %s\n", what, strerror(errno));
		shut_down();
	}
}

static void mount_at(const char *path, const char *type, unsigned long flags, const char *options)
{
	mkdir(path, 0755);
	require(mount(type, path, type, MS_NOSUID | flags, options) == 0 || errno == EBUSY, path);
}

static void open_console(void)
{
	int console = open("/dev/console", O_RDWR);
	if (console < 0) console = open("/dev/null", O_RDWR);
	for (int stream = 0; stream < 3; stream++) dup2(console, stream);
	if (console >= 3) close(console);
}

static void start_loopback(void)
{
	struct ifreq request = {.ifr_name = "lo", .ifr_flags = IFF_UP};
	int control = socket(AF_INET, SOCK_DGRAM, 0);
	require(control >= 0 && ioctl(control, SIOCSIFFLAGS, &request) == 0, "loopback interface");
	close(control);
}

/* nitro-cli ends an enclave that does not send this byte. */
static void report_to_nitro(void)
{
	struct sockaddr_vm parent = {.svm_family = AF_VSOCK, .svm_cid = 3, .svm_port = 9000};
	unsigned char heartbeat = 0xb7;
	int connection = socket(AF_VSOCK, SOCK_STREAM, 0);
	require(connect(connection, (struct sockaddr *)&parent, sizeof parent) == 0, "connecting to the parent instance");
	require(write(connection, &heartbeat, 1) == 1 && read(connection, &heartbeat, 1) == 1, "heartbeat");
	close(connection);
}

/* The words after "--", or the value of nit.target, which stagex's init reads. */
static char **command_line(void)
{
	static char line[4096], *command[sizeof line / 2 + 1];
	const char target[] = "nit.target=";
	int count = -1;
	FILE *file = fopen("/proc/cmdline", "re");
	require(file && fgets(line, sizeof line, file), "/proc/cmdline");
	for (char *word = strtok(line, " \n"); word; word = strtok(NULL, " \n")) {
		if (count >= 0)
			command[count++] = word;
		else if (strcmp(word, "--") == 0)
			count = 0;
		else if (strncmp(word, target, strlen(target)) == 0)
			command[0] = word + strlen(target);
	}
	errno = EINVAL;
	require(command[0] != NULL, "the kernel's command line must end with -- PROGRAM");
	return command;
}

int main(void)
{
	if (getpid() != 1 || access("/proc/self", F_OK) == 0) {
		fputs("init: this must be process 1 of a machine. Copy it to /init in an initramfs.\n", stderr);
		return 2;
	}
	mount_at("/dev", "devtmpfs", 0, NULL);
	open_console();
	mount_at("/dev/pts", "devpts", MS_NOEXEC, NULL);
	mount_at("/dev/shm", "tmpfs", MS_NODEV, NULL);
	mount_at("/proc", "proc", MS_NODEV | MS_NOEXEC, NULL);
	mount_at("/run", "tmpfs", MS_NODEV, "mode=755");
	mount_at("/sys", "sysfs", MS_NODEV | MS_NOEXEC, NULL);
	mount_at("/tmp", "tmpfs", MS_NODEV, NULL);
	start_loopback();
	if (access("/dev/nsm", F_OK) == 0) report_to_nitro();

	char **command = command_line();
	setenv("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", 0);
	pid_t program = fork();
	require(program >= 0, "fork");
	if (program == 0) {
		setsid();
		execvp(command[0], command);
		perror(command[0]);
		_exit(127);
	}
	int status;
	while (wait(&status) != program) continue; /* orphans end here too */
	fprintf(stderr, "init: %s exited with %d\n", command[0], WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status));
	shut_down();
}
