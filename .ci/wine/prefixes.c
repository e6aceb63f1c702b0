/* Shows why `if-addrs` fails under Wine 10: with GAA_FLAG_INCLUDE_PREFIX, listing the adapters of a
 * host that has IPv6 routes returns 13 (ERROR_INVALID_DATA). Link with -liphlpapi. */
#include <winsock2.h>
#include <iphlpapi.h>
#include <stdio.h>

int main(void) {
    static IP_ADAPTER_ADDRESSES adapters[500];
    for (int prefixes = 0; prefixes < 2; prefixes++) {
        ULONG size = sizeof adapters, flags = prefixes ? GAA_FLAG_INCLUDE_PREFIX : 0;
        printf("prefixes %d: %lu\n", prefixes,
               GetAdaptersAddresses(AF_UNSPEC, flags, NULL, adapters, &size));
    }
}
