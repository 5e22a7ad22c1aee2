import idna

print("Hello from Python, to", idna.encode("bücher.example").decode())
