%% Where yecc finds its template.
-module(code).

lib_dir(parsetools) -> "otp/lib/parsetools".
