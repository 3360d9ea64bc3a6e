// Go's net package calls res_search. Before glibc 2.34, the C library exports that function only as __res_search,
// and a macro in resolv.h renames it. This definition lets code that was compiled with newer headers link against
// an older glibc.
int __res_search(const char *name, int class, int type, unsigned char *answer, int length);

__attribute__((visibility("hidden"))) int res_search(const char *name, int class, int type, unsigned char *answer, int length) {
	return __res_search(name, class, type, answer, length);
}
