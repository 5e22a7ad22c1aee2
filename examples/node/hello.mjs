import ms from "ms";

console.log(`Hello from Node, where a day has ${ms("1d")} milliseconds`);
