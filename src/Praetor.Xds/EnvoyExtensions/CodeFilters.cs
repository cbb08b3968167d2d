using Envoy.Config.Core.V3;
using Envoy.Extensions.Filters.Http.Lua.V3;
using Envoy.Extensions.Wasm.V3;
using Google.Protobuf.WellKnownTypes;
using Praetor.Model.Catalog;
using Praetor.Model.Extensions;
using HttpWasm = Envoy.Extensions.Filters.Http.Wasm.V3.Wasm;
using NetworkWasm = Envoy.Extensions.Filters.Network.Wasm.V3.Wasm;

namespace Praetor.Xds.EnvoyExtensions;

/// <summary>
/// Adds the filters that run an operator's code in the proxy: <c>builtin/lua</c> and <c>builtin/wasm</c>. Writing them
/// needs <c>mesh:write</c>.
/// </summary>
internal static class CodeFilters
{
    /// <summary>The direction is ignored for an API gateway, because all of its listeners are alike.</summary>
    public static void Add(ResourceDraft draft, LuaArguments lua) =>
        new ListenerChange(draft)
        {
            Http = ListenerChange.AddsHttp(
                draft,
                "envoy.filters.http.lua",
                FilterPlace.Empty,
                () => new Lua { InlineCode = lua.Script }
            ),
        }.Apply(it => lua.ProxyType == ServiceKinds.ApiGateway || it.TrafficKey?.Direction == lua.Listener);

    public static void Add(ResourceDraft draft, WasmArguments wasm)
    {
        ListenerChange change =
            wasm.Protocol == "http"
                ? new(draft)
                {
                    Http = ListenerChange.AddsHttp(
                        draft,
                        "envoy.filters.http.wasm",
                        FilterPlace.Empty,
                        () => new HttpWasm { Config = BuildPlugin(draft, wasm.PluginConfig) }
                    ),
                }
                : new(draft)
                {
                    Tcp = ListenerChange.AddsTcp(
                        draft,
                        "envoy.filters.network.wasm",
                        FilterPlace.Empty,
                        () => new NetworkWasm { Config = BuildPlugin(draft, wasm.PluginConfig) }
                    ),
                };
        change.Apply(wasm.ListenerType);
    }

    private static PluginConfig BuildPlugin(ResourceDraft draft, WasmPlugin plugin)
    {
        var config = new PluginConfig
        {
            Name = plugin.Name,
            RootId = plugin.RootID,
            VmConfig = BuildVmConfig(draft, plugin.VmConfig),
            Configuration = PackText(plugin.Configuration),
            FailOpen = draft.FailsOpen,
        };
        var allowed = plugin.CapabilityRestrictionConfiguration.AllowedCapabilities?.Keys ?? [];
        foreach (var capability in allowed.Order(StringComparer.Ordinal))
        {
            (config.CapabilityRestrictionConfig ??= new()).AllowedCapabilities[capability] = new();
        }

        return config;
    }

    private static VmConfig BuildVmConfig(ResourceDraft draft, WasmMachine machine)
    {
        var config = new VmConfig
        {
            VmId = machine.VmID,
            Runtime = $"envoy.wasm.runtime.{(machine.Runtime.Length > 0 ? machine.Runtime : "v8")}",
            Code = BuildCode(draft, machine.Code),
            Configuration = PackText(machine.Configuration),
        };
        if (machine.EnvironmentVariables.HostEnvKeys is { Count: > 0 } keys)
        {
            config.EnvironmentVariables = new() { HostEnvKeys = { keys } };
        }

        var variables = machine.EnvironmentVariables.KeyValues;
        foreach (var (name, value) in variables?.OrderBy(static it => it.Key, StringComparer.Ordinal).ToList() ?? [])
        {
            (config.EnvironmentVariables ??= new()).KeyValues[name] = value;
        }

        return config;
    }

    private static AsyncDataSource BuildCode(ResourceDraft draft, WasmCode code) =>
        code.Local.Filename.Length > 0
            ? new() { Local = new DataSource { Filename = code.Local.Filename } }
            : new()
            {
                Remote = new RemoteDataSource
                {
                    HttpUri = CalledServers.Http(draft, code.Remote.HttpUri, localName: ""),
                    Sha256 = code.Remote.Sha256,
                    RetryPolicy = CalledServers.BuildRetries(code.Remote.RetryPolicy),
                },
            };

    private static Any? PackText(string text) => text.Length > 0 ? Any.Pack(new StringValue { Value = text }) : null;
}
