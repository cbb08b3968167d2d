namespace Praetor.Xds.Secrets;

/// <summary>How a proxy receives certificates, keys and root certificates.</summary>
internal enum CertificateForm
{
    /// <summary>
    /// Listeners and clusters name xDS secrets. Envoy closes the connections of a filter chain that changes, but keeps them
    /// when a secret changes.
    /// </summary>
    Secrets,

    /// <summary>Listeners and clusters contain the certificates. The built-in proxy keeps its connections when they change.</summary>
    Inline,
}
