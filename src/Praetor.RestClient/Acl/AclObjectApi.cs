using System.Net;
using Praetor.Foundation.Wire;
using Praetor.Model.Json;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Acl;

/// <summary>
/// Sends the requests that all kinds of ACL objects have in common. A token is identified by its accessor ID, and an
/// auth method by its name.
/// </summary>
public sealed class AclObjectApi<T>
    where T : class, IJsonRecord<T>
{
    private readonly ApiTransport _transport;
    private readonly string _path;
    private readonly string _listPath;

    internal AclObjectApi(ApiTransport transport, (string One, string Many) segments)
    {
        _transport = transport;
        _path = "/v1/acl/" + segments.One;
        _listPath = "/v1/acl/" + segments.Many;
    }

    /// <summary>Returns the object as it was stored.</summary>
    public Task<T> CreateAsync(T value, CancellationToken cancellationToken) =>
        SendAsync(ApiRequest.Put(_path, GoJson.Encode(value, GoJson.Compact)), cancellationToken);

    /// <summary>Replaces the whole object, and returns it as it was stored.</summary>
    public Task<T> UpdateAsync(string id, T value, CancellationToken cancellationToken) =>
        SendAsync(ApiRequest.Put(GetPath(id), GoJson.Encode(value, GoJson.Compact)), cancellationToken);

    /// <summary>Throws if the object does not exist.</summary>
    public Task<T> ReadAsync(string id, ReadOptions options, CancellationToken cancellationToken) =>
        SendAsync(ApiRequest.Get(GetPath(id), options), cancellationToken);

    /// <summary>
    /// Returns null if the object does not exist. Do not use it for tokens, because a missing token gets the same
    /// response as a denied request.
    /// </summary>
    public Task<T?> FindAsync(string id, ReadOptions options, CancellationToken cancellationToken) =>
        FindAsync(ApiRequest.Get(GetPath(id), options), cancellationToken);

    /// <summary>A policy or a role; null if none has the name.</summary>
    public Task<T?> FindByNameAsync(string name, ReadOptions options, CancellationToken cancellationToken) =>
        FindAsync(ApiRequest.Get($"{_path}/name/{GoUrl.Segment(name)}", options), cancellationToken);

    /// <summary>All objects. Policies lack their rules, and auth methods their configuration.</summary>
    public Task<IReadOnlyList<T>> ListAsync(ReadOptions options, CancellationToken cancellationToken) =>
        ListAsync("", options, cancellationToken);

    /// <summary>The binding rules or tokens of an auth method; all for an empty name.</summary>
    public async Task<IReadOnlyList<T>> ListAsync(
        string authMethod,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest.Get(_listPath, options).WithAny("authmethod", authMethod);
        return (await _transport.SendAsync(request, cancellationToken)).List<T>().Value;
    }

    /// <summary>Throws if the object does not exist.</summary>
    public async Task DeleteAsync(string id, CancellationToken cancellationToken) =>
        (await _transport.SendAsync(new ApiRequest(HttpMethod.Delete, GetPath(id)), cancellationToken)).RequireOk();

    internal string GetPath(string id) => $"{_path}/{GoUrl.Segment(id)}";

    internal async Task<T> SendAsync(ApiRequest request, CancellationToken cancellationToken) =>
        (await _transport.SendAsync(request, cancellationToken)).Record<T>().Value;

    internal async Task<T?> FindAsync(ApiRequest request, CancellationToken cancellationToken)
    {
        var response = await _transport.SendAsync(request, cancellationToken);
        return response.Status == HttpStatusCode.NotFound ? null : response.Record<T>().Value;
    }
}
