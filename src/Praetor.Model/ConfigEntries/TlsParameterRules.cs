namespace Praetor.Model.ConfigEntries;

/// <summary>Validates the TLS versions and cipher suites of a config entry, with Consul's error texts.</summary>
internal static class TlsParameterRules
{
    private const string Automatic = "TLS_AUTO";
    private const string Newest = "TLSv1_3";

    private static readonly string[] Versions = [Automatic, "TLSv1_0", "TLSv1_1", "TLSv1_2", Newest];

    private static readonly string[] Suites =
    [
        .. from exchange in (string[])["ECDHE_ECDSA", "ECDHE_RSA", "RSA"]
        from cipher in (string[])["AES_128_GCM_SHA256", "AES_256_GCM_SHA384", "AES_128_CBC_SHA", "AES_256_CBC_SHA"]
        select $"TLS_{exchange}_WITH_{cipher}",
        "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
        "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
    ];

    /// <summary>An empty version stands for the proxy's default.</summary>
    public static string? Validate((string Min, string Max) versions, IReadOnlyList<string>? suites) =>
        ValidateVersion(versions.Min)
        ?? ValidateVersion(versions.Max)
        ?? ValidateOrder(versions)
        ?? ValidateSuites(suites ?? [], versions.Min);

    private static string? ValidateVersion(string version) =>
        version.Length == 0 || Versions.Contains(version)
            ? null
            : $"no matching TLS version found for {version}, please specify one of [{string.Join(", ", Versions)}]";

    private static string? ValidateOrder((string Min, string Max) versions) =>
        versions.Max is not ("" or Automatic)
        && Array.IndexOf(Versions, versions.Max) < Array.IndexOf(Versions, versions.Min)
            ? $"configuring max version {versions.Max} less than the configured min version {versions.Min} is invalid"
            : null;

    private static string? ValidateSuites(IReadOnlyList<string> suites, string versionMin)
    {
        if (suites.Count > 0 && versionMin == Newest)
        {
            return $"configuring CipherSuites is only applicable to connections negotiated with TLS 1.2 or earlier, TLSMinVersion is set to {Newest}";
        }

        if (suites.Where(static suite => !Suites.Contains(suite)).ToList() is { Count: > 0 } unknown)
        {
            return $"no matching Envoy TLS cipher suite found for {string.Join(',', unknown)}";
        }

        return null;
    }
}
