using System.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Json;

namespace Praetor.Model.Tests.Captures;

/// <summary>
/// The record of each kind of configuration entries: decodes an entry or its JSON, and encodes the result.
/// </summary>
internal static class EntryRecords
{
    public static readonly SortedList<string, (Func<ConfigEntry, ConfigEntry> Entry, Func<string, string> Json)> Again = new(StringComparer.Ordinal)
    {
        [ConfigEntryKinds.ServiceDefaults] = Of<ServiceDefaults>(),
        [ConfigEntryKinds.ProxyDefaults] = Of<ProxyDefaults>(),
        [ConfigEntryKinds.ServiceRouter] = Of<ServiceRouter>(),
        [ConfigEntryKinds.ServiceSplitter] = Of<ServiceSplitter>(),
        [ConfigEntryKinds.ServiceResolver] = Of<ServiceResolver>(),
        [ConfigEntryKinds.IngressGateway] = Of<IngressGateway>(),
        [ConfigEntryKinds.TerminatingGateway] = Of<TerminatingGateway>(),
        [ConfigEntryKinds.ServiceIntentions] = Of<ServiceIntentions>(),
        [ConfigEntryKinds.Mesh] = Of<MeshConfig>(),
        [ConfigEntryKinds.ExportedServices] = Of<ExportedServices>(),
        [ConfigEntryKinds.SamenessGroup] = Of<SamenessGroup>(),
        [ConfigEntryKinds.ApiGateway] = Of<ApiGateway>(),
        [ConfigEntryKinds.BoundApiGateway] = Of<BoundApiGateway>(),
        [ConfigEntryKinds.HttpRoute] = Of<HttpRoute>(),
        [ConfigEntryKinds.TcpRoute] = Of<TcpRoute>(),
        [ConfigEntryKinds.InlineCertificate] = Of<InlineCertificate>(),
        [ConfigEntryKinds.JwtProvider] = Of<JwtProvider>(),
[ConfigEntryKinds.FileSystemCertificate] = Of<FileSystemCertificate>(),
    };

    private static (Func<ConfigEntry, ConfigEntry>, Func<string, string>) Of<T>()
        where T : class, IWireRecord<T>, IJsonRecord<T> =>
        (
            static entry => ConfigEntry.Create(entry.Kind, entry.As<T>()),
            static json => Encoding.UTF8.GetString(GoJson.Encode(GoJson.Decode<T>(Encoding.UTF8.GetBytes(json)), GoJson.Compact))
        );
}
