using System.Globalization;
using System.Net;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Cli.ConfigEntries;
using Praetor.Foundation;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Wire;
using Praetor.Migration;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Json;
using Praetor.RestClient;
using Praetor.RestClient.Requests;

namespace Praetor.Apply.Types;

/// <summary>Config entries. Files and responses pass through the same parser and the servers' normalization.</summary>
internal sealed class ConfigType() : ObjectType("config")
{
    // The status of a gateway settles after a few updates. The run fails if it does not.
    private const int AttemptsMax = 10;

    public override bool AcceptsHcl => true;

    public static ConfigEntry GetEntry(ManagedObject item) =>
        item.Entry ?? throw new InvariantException($"{item.Path} is not a config entry.");

    /// <summary>Decodes a config entry in the JSON of the HTTP API.</summary>
    /// <exception cref="JsonFormatException">It has an unknown field, for example.</exception>
    public static ManagedObject Decode(string kind, ReadOnlySpan<byte> json)
    {
        var type = ConfigEntryKinds.Get(kind);
        var tree = JsonTree.ReadFirst(json) as ObjectNode ?? ObjectNode.Empty;
        if (!ConfigEntryText.TryRead(type, WithoutServerFields(tree), out var entry, out var fault))
        {
            throw new JsonFormatException(WithoutPrivateKey(fault));
        }

        entry = type.Normalize(entry);
        return new ManagedObject(Config, $"{kind}/{entry.Name}") { Entry = entry };
    }

    public override ManagedObject Parse(string name, string text, bool isHcl)
    {
        var (file, fault) = ConfigEntryFile.Parse(text);
        return file switch
        {
            null => throw new JsonFormatException(WithoutPrivateKey(fault)),
            { Kind: ConfigEntryKinds.BoundApiGateway } => throw new JsonFormatException(
                "only the servers write this kind. Remove the file"
            ),
            _ => Decode(file.Kind, file.Json),
        };
    }

    /// <summary>Reads all kinds, because a change is also checked against the config entries of other directories.</summary>
    public override async Task ReadAsync(ClusterApi api, ClusterState state)
    {
        List<string> kinds = [.. ConfigEntryKinds.All.Where(static it => it != ConfigEntryKinds.BoundApiGateway)];
        var responses = await api.ReadEachAsync(kinds, kind => api.SendAsync(ClusterApi.Read($"/v1/config/{kind}")));
        foreach (var (kind, response) in kinds.Zip(responses))
        {
            if (ClusterConnection.LacksKind(response))
            {
                state.MissingKinds.Add(kind);
                continue;
            }

            using var list = JsonDocument.Parse(response.RequireOk().Body, GoJson.Stored);
            list.RootElement.AsList().ForEach(it => Add(kind, it, state));
            state.LacksEntries |= response.IsFiltered;
            if (response.IsFiltered && state.Covers.Touches(this, $"{kind}/"))
            {
                state.ReportFiltered(this, $"{kind}/");
                await ReadOmittedAsync(kind, api, state);
            }
        }
    }

    public override JsonObject ToBody(ManagedObject item)
    {
        var body = JsonBodies.Parse(JsonBodies.Encode(GetEntry(item).WriteJson, GoJson.Compact)).AsObject();
        foreach (var field in (string[])["Hash", "Status", "CreateIndex", "ModifyIndex"])
        {
            body.Remove(field);
        }

        JsonBodies.RemoveFields(body, static (_, value) => value is null or JsonArray { Count: 0 });
        return body;
    }

    public override ManagedObject WithBody(ManagedObject item, JsonObject body) =>
        item with
        {
            Entry = Decode(GetEntry(item).Kind, JsonBodies.Encode(body)).Entry,
        };

    public override bool IsSame(ManagedObject wanted, ManagedObject stored) =>
        GetEntry(wanted).Content.Encoded.SequenceEqual(GetEntry(stored).Content.Encoded)
        || JsonNode.DeepEquals(ToComparable(wanted), ToComparable(stored));

    public override string? Validate(ManagedObject wanted, ManagedObject? stored)
    {
        var entry = GetEntry(wanted);
        return NameLength.Validate(("Name", entry.Name))
            ?? (Secrets.FindHidden(wanted) is null ? ConfigEntryKinds.Get(entry.Kind).Validate(entry) : null);
    }

    public override (string Path, string Text) Export(ManagedObject item) =>
        ($"{GetEntry(item).Kind}/{EscapeName(GetEntry(item).Name)}.json", Describe(item));

    public override async Task<string?> WriteAsync(ClusterApi api, Step step)
    {
        var change = step.Changes[0];
        var index = (ulong?)(change.Stored?.Index ?? 0);
        for (var attempt = 0; attempt < AttemptsMax && index is { } expected; attempt++)
        {
            var request = change.IsDeletion
                ? new ApiRequest(HttpMethod.Delete, GetPath(change.Subject))
                : ApiRequest.Put("/v1/config", JsonBodies.Encode(ToBody(change.Subject)));
            var response = await api.SendAsync(request.With("cas", expected.ToString(CultureInfo.InvariantCulture)));
            if (response.SaysTrue())
            {
                return response.Warning;
            }

            index = change.Stored is { } stored ? await FindIndexIfUnchangedAsync(api, stored) : null;
        }

        throw new ApiException(
            "someone else has changed it since this run read it. Review that change with \"praetor diff\""
        );
    }

    /// <summary>The leader advances the index of a gateway or route when it updates the status. That is no conflict.</summary>
    private async Task<ulong?> FindIndexIfUnchangedAsync(ClusterApi api, ManagedObject stored)
    {
        var response = await api.SendAsync(ClusterApi.Read(GetPath(stored)));
        try
        {
            return response.Status == HttpStatusCode.OK && IsSame(stored, Decode(GetEntry(stored).Kind, response.Body))
                ? JsonBodies.Parse(response.Body)["ModifyIndex"]?.GetValue<ulong>()
                : null;
        }
        catch (JsonFormatException)
        {
            // The config entry was decodable before, so it has changed.
            return null;
        }
    }

    private static string GetPath(ManagedObject item) =>
        $"/v1/config/{string.Join('/', item.Name.Split('/', 2).Select(GoUrl.Segment))}";

    private async Task ReadOmittedAsync(string kind, ClusterApi api, ClusterState state)
    {
        List<string> paths =
        [
            .. from item in state.ListNamed(this)
            where item.Name.StartsWith($"{kind}/", StringComparison.Ordinal) && !state.Objects.ContainsKey(item.Key)
            select GetPath(item),
        ];
        var responses = await api.ReadEachAsync(paths, path => api.SendAsync(ClusterApi.Read(path)));
        foreach (
            var (path, response) in paths.Zip(responses).Where(static it => it.Second.Status != HttpStatusCode.NotFound)
        )
        {
            using var entry = JsonDocument.Parse(JsonBodies.Encode(ClusterApi.ToJson(response, path)), GoJson.Stored);
            Add(kind, entry.RootElement, state);
        }
    }

    private void Add(string kind, JsonElement json, ClusterState state)
    {
        try
        {
            var index = json.Get("ModifyIndex") is { ValueKind: JsonValueKind.Number } number ? number.GetUInt64() : 0;
            state.Add(Decode(kind, JsonMarshal.GetRawUtf8Value(json)) with { Index = index });
        }
        catch (JsonFormatException unknown)
        {
            var item = new ManagedObject(
                this,
                $"{kind}/{(kind == ConfigEntryKinds.Mesh ? kind : json.Get("Name").AsText())}"
            );
            var text = $"this version of Praetor cannot decode the stored config entry: {unknown.Message}";
            state.LacksEntries = true;
            if (state.Covers.Includes(item))
            {
                state.Problems.AddError(item.Path, text);
            }
            else
            {
                state.Problems.AddWarning(item.Path, text);
            }
        }
    }

    private JsonObject ToComparable(ManagedObject item)
    {
        var body = ToBody(item);
        JsonBodies.RemoveFields(
            body,
            static (name, value) =>
                (name is "Namespace" or "Partition" && value?.ToString() is "" or "default")
                || (
                    value is JsonObject { Count: 0 } && (JsonBodies.IsFreeForm(name) || name is "Subsets" or "Failover")
                )
        );
        return body;
    }

    /// <summary>A write may not set the IDs of intentions from the older API, and the servers own the status.</summary>
    private static ObjectNode WithoutServerFields(ObjectNode entry) =>
        entry with
        {
            Entries =
            [
                .. from field in entry.Entries
                where
                    field
                        is not (
                            { Key: "Status" or "Hash" }
                            or { Key: "Namespace" or "Partition", Value: TextNode { Text: "default" } }
                        )
                    && !field.Key.StartsWith("Legacy", StringComparison.Ordinal)
                select field is { Key: "Sources", Value: ListNode sources }
                    ? field with
                    {
                        Value = sources with
                        {
                            Items =
                            [
                                .. sources.Items.Select(static it =>
                                    it is ObjectNode source ? WithoutServerFields(source) : it
                                ),
                            ],
                        },
                    }
                    : field,
            ],
        };

    /// <summary>The decoder quotes a value of the wrong type.</summary>
    private static string WithoutPrivateKey(string fault) =>
        fault.Contains("PRIVATE KEY", StringComparison.Ordinal)
        || fault.Contains("'PrivateKey'", StringComparison.OrdinalIgnoreCase)
            ? "PrivateKey must be one string, in quotes or as a heredoc"
            : fault;
}
