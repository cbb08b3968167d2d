using System.Net;
using System.Security.Cryptography;

namespace Praetor.Certificates.Issuing;

/// <summary>The properties of a new certificate authority.</summary>
public sealed record CAOptions
{
    /// <summary>How long it is valid.</summary>
    public required int Days { get; init; }

    /// <summary>Its name; empty for a generated one.</summary>
    public string CommonName { get; init; } = "";

    /// <summary>Whether the subject is that of <c>consul tls ca create</c>, which users' scripts may match.</summary>
    public bool HasConsulSubject { get; init; }

    /// <summary>The DNS domains for which it may issue certificates; empty for all.</summary>
    public IReadOnlyList<string> PermittedNames { get; init; } = [];

    /// <summary>The identity of the cluster as a SPIFFE URI; null for none.</summary>
    public string? Uri { get; init; }
}

/// <summary>The properties of a new certificate for an agent or a user.</summary>
public sealed record CertificateOptions
{
    /// <summary>How long it is valid.</summary>
    public required int Days { get; init; }

    /// <summary>The name of its subject.</summary>
    public required string CommonName { get; init; }

    /// <summary>The DNS names that it is valid for.</summary>
    public required IReadOnlyList<string> DnsNames { get; init; }

    /// <summary>The IP addresses that it is valid for.</summary>
    public IReadOnlyList<IPAddress> Addresses { get; init; } = [];

    /// <summary>The extended key usages; empty permits all.</summary>
    public IReadOnlyList<Oid> Purposes { get; init; } = [];
}
