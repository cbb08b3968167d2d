namespace Praetor.Hosting;

/// <summary>How the application finds other services. The options are read once, at start-up.</summary>
public sealed class PraetorDiscoveryOptions
{
    /// <summary>
    /// Whether the catalog is used. If false, names are resolved by the section <c>Services</c> and by DNS. The default
    /// is the setting <c>Praetor:Enabled</c>, which is true by default.
    /// </summary>
    public bool Enabled { get; set; } = true;

    /// <summary>
    /// Whether the host of the request's URL, such as <c>orders</c>, is sent as the <c>Host</c> header and is expected
    /// in the instance's certificate. If false, the instance's address is used for both. Null, the default, means true
    /// for HTTPS to an instance that is registered with an IP address, and false otherwise.
    /// </summary>
    public bool? UseServiceNameAsHost { get; set; }
}
