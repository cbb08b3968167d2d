using System.Globalization;
using System.Net;
using System.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Json;

namespace Praetor.RestClient.Requests;

/// <summary>The agent's response to one HTTP request.</summary>
/// <param name="Status">The HTTP status.</param>
/// <param name="IndexText">The header <c>X-Consul-Index</c>; null where there is none.</param>
/// <param name="Body">The whole body.</param>
public sealed record ApiResponse(HttpStatusCode Status, string? IndexText, byte[] Body)
{
    /// <summary>The index of the last change; 0 for none.</summary>
    public ulong Index =>
        ulong.TryParse(IndexText, NumberStyles.None, CultureInfo.InvariantCulture, out var index) ? index : 0;

    /// <summary>
    /// How long ago the server that answered a stale read had heard from its leader; zero if the answer does not say.
    /// </summary>
    public TimeSpan LastContact { get; init; }

    /// <summary>
    /// Whether the agent says that it has left out what the token may not read. It never says so without a token.
    /// </summary>
    public bool IsFiltered { get; init; }

    /// <summary>Whether the agent's default policy is <c>deny</c>.</summary>
    public bool DeniesByDefault { get; init; }

    /// <summary>The header <c>X-Praetor-Warning</c>; null where there is none.</summary>
    public string? Warning { get; init; }

    /// <summary>The body as text.</summary>
    public string Text => Encoding.UTF8.GetString(Body);

    /// <summary>This answer, if its status is 200.</summary>
    /// <exception cref="ApiException">It has another status.</exception>
    public ApiResponse RequireOk() => Status == HttpStatusCode.OK ? this : throw ApiException.Unexpected(Status, Text);

    /// <summary>Whether a conditional change was made.</summary>
    public bool SaysTrue() => RequireOk().Text.Contains("true", StringComparison.Ordinal);

    /// <summary>The record that the body is.</summary>
    public ReadResult<T> Record<T>()
        where T : IJsonRecord<T> => Read(body => GoJson.Decode<T>(body));

    /// <summary>The list of records that the body is.</summary>
    public ReadResult<IReadOnlyList<T>> List<T>()
        where T : IJsonRecord<T> => Read(body => GoJson.DecodeList<T>(body, "[]object") ?? []);

    /// <summary>What a reader makes of the body.</summary>
    /// <exception cref="ApiException">The body cannot be read.</exception>
    public ReadResult<T> Read<T>(BodyReader<T> read)
    {
        try
        {
            return new ReadResult<T>(read(RequireOk().Body), Index) { IsFiltered = IsFiltered };
        }
        catch (JsonFormatException unreadable)
        {
            throw new ApiException(unreadable.Message, unreadable);
        }
    }
}

/// <summary>Makes something of a body.</summary>
public delegate T BodyReader<out T>(ReadOnlySpan<byte> body);
