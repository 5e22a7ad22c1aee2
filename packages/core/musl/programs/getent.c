/* getent DATABASE [KEY...]: looks up users, groups, hosts and so on, with the output format of Alpine's getent.
 * Exit status: 0 on success, 1 for an unknown database, 2 if a key was not found, 3 if the database needs a key.
 *
 * Each database is a function that prints the entry for a key and returns whether there is one. Given a null key, it
 * prints every entry. */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <err.h>
#include <grp.h>
#include <netdb.h>
#include <pwd.h>
#include <shadow.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

static bool is_number(const char *text, unsigned long long max)
{
	return *text && !text[strspn(text, "0123456789")] && strtoull(text, 0, 10) <= max;
}

/* Ends a line with a list of names. */
static void print_aliases(char **names)
{
	for (int i = 0; names[i]; i++)
		printf("%s%s", i ? " " : "  ", names[i]);
	putchar('\n');
}

/* Prints the first line that has the key as a field, for the files that musl cannot list or search. */
static bool search_file(const char *path, const char *key)
{
	char *line = 0, *fields[64];
	size_t size = 0;
	bool found = false;
	FILE *file = fopen(path, "r");
	if (!file)
		return false;
	while (!found && getline(&line, &size, file) > 0) {
		int count = 0;
		line[strcspn(line, "#")] = 0;
		for (char *field = strtok(line, " \t\r\n"); field && count < 63; field = strtok(0, " \t\r\n"))
			fields[count++] = field;
		fields[count] = 0;
		if (count < 2)
			continue;
		for (int i = 0; key && i < count; i++)
			found |= !strcmp(fields[i], key);
		if (found || !key) {
			printf("%-16s  %5s", fields[0], fields[1]);
			print_aliases(fields + 2);
		}
	}
	free(line);
	fclose(file);
	return found;
}

static bool passwd(const char *key)
{
	struct passwd *entry;
	if (!key) {
		while ((entry = getpwent()))
			putpwent(entry, stdout);
		return true;
	}
	entry = is_number(key, UINT32_MAX) ? getpwuid(atoll(key)) : getpwnam(key);
	return entry && !putpwent(entry, stdout);
}

static bool group(const char *key)
{
	struct group *entry;
	if (!key) {
		while ((entry = getgrent()))
			putgrent(entry, stdout);
		return true;
	}
	entry = is_number(key, UINT32_MAX) ? getgrgid(atoll(key)) : getgrnam(key);
	return entry && !putgrent(entry, stdout);
}

static bool shadow(const char *key)
{
	struct spwd *entry;
	if (key)
		return (entry = getspnam(key)) && !putspent(entry, stdout);
	FILE *file = fopen("/etc/shadow", "r");
	while (file && (entry = fgetspent(file)))
		putspent(entry, stdout);
	return file && !fclose(file);
}

static bool initgroups_of(const char *key)
{
	printf("%-21s", key);
	setgrent();
	for (struct group *entry; (entry = getgrent());)
		for (char **member = entry->gr_mem; *member; member++)
			if (!strcmp(*member, key))
				printf(" %u", entry->gr_gid);
	putchar('\n');
	return true;
}

/* One line for a host: its first IPv6 address if it has one, otherwise its first IPv4 address. */
static bool hosts(const char *key)
{
	struct in6_addr address;
	char text[INET6_ADDRSTRLEN];
	if (!key)
		return search_file("/etc/hosts", 0);
	int family = strchr(key, ':') ? AF_INET6 : AF_INET;
	bool numeric = inet_pton(family, key, &address) == 1;
	struct hostent *entry = numeric ? gethostbyaddr(&address, family == AF_INET6 ? 16 : 4, family)
					: gethostbyname2(key, AF_INET6);
	if (!entry && !numeric)
		entry = gethostbyname(key);
	if (!entry)
		return false;
	printf("%-16s  %s", inet_ntop(entry->h_addrtype, entry->h_addr_list[0], text, sizeof text), entry->h_name);
	print_aliases(entry->h_aliases);
	return true;
}

/* Every address of a host, once for each type of socket. */
static bool addresses(const char *key, int family)
{
	struct addrinfo hints = { .ai_family = family, .ai_flags = AI_CANONNAME | AI_V4MAPPED }, *list;
	char text[NI_MAXHOST];
	if (!key)
		return hosts(0);
	if (family == AF_UNSPEC)
		hints.ai_flags = AI_CANONNAME | AI_ADDRCONFIG;
	if (getaddrinfo(key, 0, &hints, &list))
		return false;
	for (struct addrinfo *entry = list; entry; entry = entry->ai_next) {
		const char *type = entry->ai_socktype == SOCK_STREAM ? "STREAM" : "DGRAM";
		if (!getnameinfo(entry->ai_addr, entry->ai_addrlen, text, sizeof text, 0, 0, NI_NUMERICHOST))
			printf("%-15s %-6s %s\n", text, type, list->ai_canonname);
	}
	freeaddrinfo(list);
	return true;
}

static bool ahosts(const char *key) { return addresses(key, AF_UNSPEC); }
static bool ahostsv4(const char *key) { return addresses(key, AF_INET); }
static bool ahostsv6(const char *key) { return addresses(key, AF_INET6); }
static bool ethers(const char *key) { return search_file("/etc/ethers", key); }
static bool networks(const char *key) { return search_file("/etc/networks", key); }

/* The key is a name or a port, optionally followed by /PROTOCOL. */
static bool services(const char *key)
{
	if (!key)
		return search_file("/etc/services", 0);
	char *protocol = strdupa(key), *name = strsep(&protocol, "/");
	struct servent *entry = is_number(name, UINT16_MAX) ? getservbyport(htons(atoi(name)), protocol)
							    : getservbyname(name, protocol);
	if (!entry)
		return false;
	printf("%-16s  %5d/%s", entry->s_name, ntohs(entry->s_port), entry->s_proto);
	print_aliases(entry->s_aliases);
	return true;
}

/* musl has the common protocols built in; the file has the rest. */
static bool protocols(const char *key)
{
	struct protoent *entry = 0;
	if (key)
		entry = is_number(key, UINT8_MAX) ? getprotobynumber(atoi(key)) : getprotobyname(key);
	if (!entry)
		return search_file("/etc/protocols", key);
	printf("%-16s  %5d\n", entry->p_name, entry->p_proto);
	return true;
}

static bool shells(const char *key)
{
	bool found = false;
	for (const char *shell; !(key && found) && (shell = getusershell());)
		if (*shell == '/' && (!key || !strcmp(shell, key)))
			found = puts(shell) >= 0;
	endusershell();
	return found;
}

static const struct database {
	const char *name;
	bool (*print)(const char *key);
	bool needs_key;
} databases[] = {
	{ "ahosts", ahosts, false },
	{ "ahostsv4", ahostsv4, false },
	{ "ahostsv6", ahostsv6, false },
	{ "ethers", ethers, true },
	{ "group", group, false },
	{ "hosts", hosts, false },
	{ "initgroups", initgroups_of, true },
	{ "networks", networks, false },
	{ "passwd", passwd, false },
	{ "protocols", protocols, false },
	{ "services", services, false },
	{ "shadow", shadow, false },
	{ "shells", shells, false },
	{ 0 },
};

static int query(const struct database *database, char **keys)
{
	int status = 0;
	if (!*keys && database->needs_key)
		errx(3, "%s cannot be listed: give a key", database->name);
	if (!*keys)
		database->print(0);
	for (; *keys; keys++)
		if (!database->print(*keys))
			status = 2;
	if (fflush(stdout) || ferror(stdout))
		err(1, "cannot write");
	return status;
}

int main(int argc, char **argv)
{
	for (const struct database *database = databases; argc > 1 && database->name; database++)
		if (!strcmp(database->name, argv[1]))
			return query(database, argv + 2);
	fputs("usage: getent DATABASE [KEY...]\ndatabases:", stderr);
	for (const struct database *database = databases; database->name; database++)
		fprintf(stderr, " %s", database->name);
	fputc('\n', stderr);
	return 1;
}
