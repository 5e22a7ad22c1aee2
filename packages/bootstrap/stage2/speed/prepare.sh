# Makes this stage's gcc quicker to compile and quicker to run. None of it changes the code that it generates.
set -e
cat speed/gcc.mk >> gcc/gcc/Makefile.in
echo 'ALL_CXXFLAGS += -O2' >> gcc/libcpp/Makefile.in

# A class's virtual table goes wherever its first virtual function is defined. For three classes that
# is the header, so each of 600 files compiled all their functions. accept() is defined in one file.
sed -i -e '/^class [ipf]range .*: public vrange$/,/^};/{' \
	-e '/virtual void accept/d' \
	-e 's/^{$/{ public: void accept (const vrange_visitor \&) const override; private:/' \
	-e '}' gcc/gcc/value-range.h
