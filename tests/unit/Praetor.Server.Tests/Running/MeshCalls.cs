using System.Text;
using Praetor.Foundation.Hcl;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Rpc;

namespace Praetor.Server.Tests.Running;

/// <summary>Writes of entries and services, for the tests of the mesh.</summary>
internal static class MeshCalls
{
    /// <summary>An entry as a client sends it. Its fields are JSON with single quotes.</summary>
    public static ConfigEntry Entry(string kind, string name, string fields = "'Meta':{}")
    {
        var text = (ObjectNode)
            JsonTree.ReadFirst(Encoding.UTF8.GetBytes($"{{'Name':'{name}',{fields}}}".Replace('\'', '"')));
        return ConfigEntryText.TryRead(ConfigEntryKinds.Get(kind), text, out var entry, out var fault)
            ? entry
            : throw new InvalidOperationException(fault);
    }

    public static NodeService BuildProxy(string service) =>
        new()
        {
            Kind = ServiceKinds.ConnectProxy,
            ID = $"{service}-proxy",
            Service = $"{service}-proxy",
            Port = 1,
            Proxy = new() { DestinationServiceName = service },
        };

    extension(RunningServer server)
    {
        public async Task<RpcError?> TryWriteAsync(ConfigEntry entry, string token = "") =>
            (await server.TryAsync(ConfigEntryMethods.Apply, new ConfigEntryRequest(entry, Token: token))).Error;

        public Task WriteAsync(string kind, string name, string fields = "'Meta':{}", string token = "") =>
            server.CallAsync(ConfigEntryMethods.Apply, new ConfigEntryRequest(Entry(kind, name, fields), Token: token));

        public Task AddAsync(NodeService service) =>
            server.CallAsync(
                CatalogMethods.Register,
                new RegisterRequest
                {
                    Node = "n",
                    Address = "10.0.0.1",
                    Service = service,
                }
            );
    }
}
