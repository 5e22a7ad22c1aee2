/* gcc's prefix.cc moves paths into the place where gcc is installed. The translated programs are never installed.  */
void set_std_prefix(const char *prefix, int length) {}

const char *update_path(const char *path, const char *component) { return path; }
