%% Programs see no environment.
-module(os).

getenv(_) -> false.
type() -> {unix, linux}.
