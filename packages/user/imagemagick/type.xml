<?xml version="1.0" encoding="UTF-8"?>
<!-- Text without a font is set in the family Helvetica. DejaVu Sans stands in for it, if it is installed. -->
<typemap>
  <type name="Default" family="Helvetica" glyphs="/usr/share/fonts/dejavu/DejaVuSans.ttf" stretch="normal" style="normal" weight="400"/>
</typemap>
