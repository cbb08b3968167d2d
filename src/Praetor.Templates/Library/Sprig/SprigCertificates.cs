using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Foundation.Network;
using Praetor.Templates.Functions;
using Praetor.Templates.Library.Formats;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Sprig;

/// <summary>
/// Sprig's keys and certificates: https://masterminds.github.io/sprig/crypto.html. Each generated certificate is valid
/// for both server and client authentication.
/// </summary>
internal static class SprigCertificates
{
    private static readonly GoType PairType = new("sprig.certificate", GoKind.Struct)
    {
        Fields = [new("Cert", GoType.String), new("Key", GoType.String)],
    };

    public static void AddTo(FunctionSet sprig, LibraryInputs inputs)
    {
        sprig
            .Add("genPrivateKey", (string type) => PrivateKey.Generate(type, inputs.Entropy))
            .Add<string, string>("buildCustomCert", Custom);

        GoType[] ofLeaf = [GoType.String, GoType.AnyList, GoType.AnyList, GoType.Int];
        Add(
            "genCA",
            [GoType.String, GoType.Int],
            static all => new CertificateParameters(Casts.Text(all[0]), Casts.Integer(all[1]), IsCA: true)
        );
        Add("genSelfSignedCert", ofLeaf, ReadLeaf);
        Add("genSignedCert", [.. ofLeaf, PairType], static all => ReadLeaf(all) with { Issuer = all[4] as GoStruct });

        // Each function has a second form, whose last argument is the key.
        void Add(string name, GoType[] parameters, Func<object?[], CertificateParameters> parametersOf) =>
            sprig
                .Add(new TemplateFunction(name, parameters, (_, all) => Issue(parametersOf(all), null, inputs)))
                .Add(
                    new TemplateFunction(
                        name + "WithKey",
                        [.. parameters, GoType.String],
                        (_, all) => Issue(parametersOf(all), all[^1] as string, inputs)
                    )
                );
    }

    private static GoStruct Custom(string certificate, string key)
    {
        var (certificatePem, keyPem) = (FormatFunctions.FromBase64(certificate), FormatFunctions.FromBase64(key));
        ReadCertificate(certificatePem).Dispose();
        PrivateKey.Read(keyPem).Dispose();
        return new GoStruct(PairType, [certificatePem, keyPem]);
    }

    private static CertificateParameters ReadLeaf(object?[] arguments) =>
        new(Casts.Text(arguments[0]), Casts.Integer(arguments[3]), IsCA: false)
        {
            Addresses = [.. ReadTexts(arguments[1], "error parsing ip").Select(ParseAddress)],
            HostNames = [.. ReadTexts(arguments[2], "error processing alternate dns name")],
        };

    private static IEnumerable<string> ReadTexts(object? list, string error) =>
        ((list as GoList)?.Items ?? []).Select(it =>
            it as string ?? throw new TemplateException($"{error}: {Casts.Text(it)} is not a string")
        );

    private static IPAddress ParseAddress(string text) =>
        IPText.TryParse(text, out var address) ? address : throw new TemplateException($"error parsing ip: {text}");

    private static GoStruct Issue(CertificateParameters parameters, string? keyPem, LibraryInputs inputs)
    {
        try
        {
            using var issuer = parameters.Issuer is null
                ? null
                : ReadCertificate(Casts.Text(parameters.Issuer.Values[0]));
            using var issuerKey = parameters.Issuer is null
                ? null
                : PrivateKey.Read(Casts.Text(parameters.Issuer.Values[1]));
            if (
                issuer is not null
                && issuerKey is not null
                && !issuer.GetPublicKey().AsSpan().SequenceEqual(issuerKey.Signer.PublicKey.EncodedKeyValue.RawData)
            )
            {
                throw new TemplateException(
                    "error creating certificate: x509: provided PrivateKey doesn't match parent's PublicKey"
                );
            }

            using var key = keyPem is null ? PrivateKey.From(RSA.Create(2048)) : PrivateKey.Read(keyPem);
            var request = BuildRequest(parameters, key.Signer.PublicKey);
            if (issuer?.Extensions.OfType<X509SubjectKeyIdentifierExtension>().FirstOrDefault() is { } identifier)
            {
                request.CertificateExtensions.Add(
                    X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier(identifier)
                );
            }

            // .NET rejects a certificate that expires before it starts, so a negative lifetime moves the start too.
            var now = inputs.Now();
            using var certificate = request.Create(
                issuer?.SubjectName ?? request.SubjectName,
                (issuerKey ?? key).Signer,
                now.AddDays(Math.Min(parameters.Days, 0)),
                now.AddDays(parameters.Days),
                inputs.Entropy.NextBytes(16)
            );
            return new GoStruct(PairType, [certificate.ExportCertificatePem() + "\n", key.Pem]);
        }
        catch (Exception failure) when (failure is CryptographicException or ArgumentException)
        {
            throw new TemplateException($"error creating certificate: {failure.Message}");
        }
    }

    private static CertificateRequest BuildRequest(CertificateParameters parameters, PublicKey key)
    {
        var subject = new X500DistinguishedNameBuilder();
        if (parameters.Name.Length > 0)
        {
            subject.AddCommonName(parameters.Name);
        }

        var request = new CertificateRequest(subject.Build(), key, HashAlgorithmName.SHA256);
        var extensions = request.CertificateExtensions;
        var usage = X509KeyUsageFlags.DigitalSignature | X509KeyUsageFlags.KeyEncipherment;
        extensions.Add(
            new X509KeyUsageExtension(parameters.IsCA ? usage | X509KeyUsageFlags.KeyCertSign : usage, critical: true)
        );
        extensions.Add(
            new X509EnhancedKeyUsageExtension(
                [new Oid("1.3.6.1.5.5.7.3.1"), new Oid("1.3.6.1.5.5.7.3.2")],
                critical: false
            )
        );
        extensions.Add(new X509BasicConstraintsExtension(parameters.IsCA, false, 0, critical: true));
        if (parameters.IsCA)
        {
            extensions.Add(new X509SubjectKeyIdentifierExtension(key, critical: false));
        }

        if (parameters.HostNames.Length + parameters.Addresses.Length > 0)
        {
            var names = new SubjectAlternativeNameBuilder();
            Array.ForEach(parameters.HostNames, names.AddDnsName);
            Array.ForEach(parameters.Addresses, names.AddIpAddress);
            extensions.Add(names.Build(critical: parameters.Name.Length == 0));
        }

        return request;
    }

    private static X509Certificate2 ReadCertificate(string pem)
    {
        try
        {
            return X509Certificate2.CreateFromPem(pem);
        }
        catch (CryptographicException)
        {
            throw new TemplateException("unable to decode certificate");
        }
    }

    /// <summary>The content and the lifetime in days of a certificate that a template requests.</summary>
    private sealed record CertificateParameters(string Name, long Days, bool IsCA)
    {
        public IPAddress[] Addresses { get; init; } = [];

        public string[] HostNames { get; init; } = [];

        /// <summary>The signing certificate and its key, or null for a self-signed certificate.</summary>
        public GoStruct? Issuer { get; init; }
    }
}
