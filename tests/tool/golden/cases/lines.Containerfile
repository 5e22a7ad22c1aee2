# escape=`
# Lines that go on, with comments and blank lines inside, and the other escape character.
from scratch as a
env A=1 `
# a comment

    B=`$A C='`' `
  D="x`
 y"
Label a=\$A b="`"c" e=#f "g h"='i j'
LABEL k l  m
CMD [ "a" , "b\tc\u00e9" ]
ENTRYPOINT ["a", 'b']
COPY <<EOF <<-"END" one /lines/
$A "$A" '$A' \$A `$A
EOF
	$A
	END
