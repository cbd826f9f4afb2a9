#!/usr/bin/perl
# Prints the rows of name_table.h from Perl's own Unicode data, to show where
# they come from. The table is part of the protocol and must never be regenerated.
use strict;
use warnings;

my %blank = map { $_ => 1 } 0x1680, 0x2800, 0xfffc, 0xfffd, 0x16fe4, 0x1d159;
my $first;

for my $code (0 .. 0x10ffff) {
	local $_ = chr $code;
	my $allowed = /\p{Present_In=13.0}/ && /[\pL\pM\pN\pP\pS\p{Zs}]/
	    && !/\p{Default_Ignorable_Code_Point}/ && !$blank{$code};

	if ($allowed) {
		$first //= $code;
	} elsif (defined $first) {
		printf "{0x%05x, 0x%05x},\n", $first, $code - 1;
		undef $first;
	}
}
