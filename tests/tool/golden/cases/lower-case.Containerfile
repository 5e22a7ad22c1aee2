from scratch as Build
copy one /
from scratch
copy --from=build /one /two
label A=b
