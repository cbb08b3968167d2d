using System.Buffers;
using System.Text.Json;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Files;
using Praetor.Foundation.Storage;

namespace Praetor.Agent.Tokens;

/// <summary>The tokens that were set through the API, in Consul's file <c>acl-tokens.json</c>.</summary>
internal static class TokenFile
{
    public const string Name = "acl-tokens.json";

    private static readonly (string Key, AgentTokenKind Kind)[] Keys =
    [
        ("replication", AgentTokenKind.Replication),
        ("agent_recovery", AgentTokenKind.AgentRecovery),
        ("default", AgentTokenKind.Default),
        ("agent", AgentTokenKind.Agent),
        ("config_file_service_registration", AgentTokenKind.ConfigFileRegistration),
        ("dns", AgentTokenKind.Dns),
    ];

    /// <summary>The tokens of the file: none if there is no file, and null if it is damaged.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public static SortedList<AgentTokenKind, string>? Read(IDisk disk)
    {
        if (!disk.FileExists(Name))
        {
            return [];
        }

        try
        {
            using var json = JsonDocument.Parse(ReplacedFile.ReadUserText(disk, Name));
            var tokens = new SortedList<AgentTokenKind, string>();
            // Consul before 1.11 wrote the recovery token under another key.
            foreach (var (key, kind) in Keys.Prepend(("agent_master", AgentTokenKind.AgentRecovery)))
            {
                if (json.RootElement.TryGetProperty(key, out var value) && value.GetString() is { Length: > 0 } secret)
                {
                    tokens[kind] = secret;
                }
            }

            return tokens;
        }
        catch (Exception damaged)
            when (damaged is JsonException or InvalidOperationException or { InnerException: UserInputException })
        {
            // The message is dropped because it can quote a secret.
            return null;
        }
    }

    /// <summary>Replaces the file as a whole; durable when this completes.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public static ValueTask WriteAsync(IDisk disk, IReadOnlyDictionary<AgentTokenKind, string> tokens) =>
        ReplacedFile.WriteAsync(disk, Name, Encode(tokens));

    private static byte[] Encode(IReadOnlyDictionary<AgentTokenKind, string> tokens)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes))
        {
            json.WriteStartObject();
            foreach (var (key, kind) in Keys)
            {
                if (tokens.GetValueOrDefault(kind) is { Length: > 0 } secret)
                {
                    json.WriteString(key, secret);
                }
            }

            json.WriteEndObject();
        }

        return bytes.WrittenSpan.ToArray();
    }
}
