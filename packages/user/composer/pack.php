<?php declare(strict_types=1);
// Prints an executable phar archive of the files that are listed on standard input.
// PHP's own writer would give each of them the current time. The format is in PHP's manual, under "Phar File Format".

const FORMAT_VERSION = 0x1100;
const HAS_CHECKSUM = 0x10000;
const SHA256 = 3;
const STUB = <<<'END'
    #!/usr/bin/env php
    <?php
    Phar::mapPhar('composer.phar');
    require 'phar://composer.phar/bin/composer';
    __HALT_COMPILER(); ?>
    END;

function withLength(string $bytes): string
{
    return pack('V', strlen($bytes)) . $bytes;
}

$paths = file('php://stdin', FILE_IGNORE_NEW_LINES);
$noMetadata = withLength('');
$manifest = pack('VnV', count($paths), FORMAT_VERSION, HAS_CHECKSUM) . withLength('composer.phar') . $noMetadata;
$contents = '';
foreach ($paths as $path) {
    $data = file_get_contents($path);
    // The numbers are the size, time, compressed size, checksum and mode.
    $manifest .= withLength($path) . pack('V5', strlen($data), 0, strlen($data), crc32($data), 0644) . $noMetadata;
    $contents .= $data;
}
$archive = STUB . "\r\n" . withLength($manifest) . $contents;
echo $archive, hash('sha256', $archive, true), pack('V', SHA256), 'GBMB';
