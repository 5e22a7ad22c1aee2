with Alphabet;
package Letters renames Alphabet;
