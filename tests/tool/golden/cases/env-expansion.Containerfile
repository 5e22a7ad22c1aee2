FROM scratch
COPY one /
ENV A=a EMPTY=
ENV B=${A}b C=${NONE:-default} D=${A:+set} E=${EMPTY:-empty} F='$A' G=\$A H="$A ${A}"
LABEL x=${B}-$C
