# Turns a DocBook manual, given as one line, into plain text.
# The scripts print the part from "Name" to "Description" as their usage.
s/.*<refname>/Name\n\n/
s/<\/refname>/ - /
s/<refsynopsisdiv>/\n\nSynopsis/
s/<group[^>]*>/{ /g
s/<\/group>/ }/g
s/<arg( choice="opt")?( rep="repeat")?>(([^<]|<\/?(option|replaceable)>)*)<\/arg>/[\3]/g
s/<\/arg> *<arg choice="plain">(<option>--(manual|version))/ | \1/g
s/<(cmdsynopsis|para|programlisting|simpara|term|title)( [^>]*)?>/\n\n/g
s/<[^>]*>//g
s/&lt;/</g
s/&gt;/>/g
s/&quot;/"/g
s/&amp;/\&/g
s/ +/ /g
s/ ?\n ?/\n/g
s/\n\n+/\n\n/g
s/ ?$/\n/
