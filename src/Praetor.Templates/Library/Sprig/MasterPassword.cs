using System.Buffers.Binary;
using System.Security.Cryptography;
using Org.BouncyCastle.Crypto.Generators;
using Praetor.Foundation.Text;

namespace Praetor.Templates.Library.Sprig;

/// <summary>
/// The password of a site by the Master Password algorithm: https://spectre.app/spectre-algorithm.pdf.
/// </summary>
internal static class MasterPassword
{
    private const string Letters = "AEIOUaeiouBCDFGHJKLMNPQRSTVWXYZbcdfghjklmnpqrstvwxyz";

    private static ReadOnlySpan<byte> Scope => "com.lyndir.masterpassword"u8;

    /// <summary>Derives the password. As in Sprig, an unknown type returns an error message as the result.</summary>
    public static string Derive(uint counter, string type, (string Password, string User, string Site) login)
    {
        if (FindForms(type)?.Split(' ') is not { } forms)
        {
            return $"cannot find password template {type}";
        }

        var key = SCrypt.Generate(
            GoString.ToBytes(login.Password),
            Scoped(login.User),
            N: 32_768,
            r: 8,
            p: 2,
            dkLen: 64
        );
        var seed = HMACSHA256.HashData(key, (byte[])[.. Scoped(login.Site), .. EncodeBigEndian(counter)]);
        return string.Concat(
            forms[seed[0] % forms.Length].Select(GetCharacters).Select((all, at) => all[seed[at + 1] % all.Length])
        );
    }

    private static byte[] Scoped(string name) =>
        [.. Scope, .. EncodeBigEndian((uint)GoString.Length(name)), .. GoString.ToBytes(name)];

    private static byte[] EncodeBigEndian(uint number)
    {
        var bytes = new byte[sizeof(uint)];
        BinaryPrimitives.WriteUInt32BigEndian(bytes, number);
        return bytes;
    }

    private static string? FindForms(string type) =>
        type switch
        {
            "maximum" => "anoxxxxxxxxxxxxxxxxx axxxxxxxxxxxxxxxxxno",
            "long" =>
                "CvcvnoCvcvCvcv CvcvCvcvnoCvcv CvcvCvcvCvcvno CvccnoCvcvCvcv CvccCvcvnoCvcv CvccCvcvCvcvno CvcvnoCvccCvcv "
                    + "CvcvCvccnoCvcv CvcvCvccCvcvno CvcvnoCvcvCvcc CvcvCvcvnoCvcc CvcvCvcvCvccno CvccnoCvccCvcv CvccCvccnoCvcv "
                    + "CvccCvccCvcvno CvcvnoCvccCvcc CvcvCvccnoCvcc CvcvCvccCvccno CvccnoCvcvCvcc CvccCvcvnoCvcc CvccCvcvCvccno",
            "medium" => "CvcnoCvc CvcCvcno",
            "short" => "Cvcn",
            "basic" => "aaanaaan aannaaan aaannaaa",
            "pin" => "nnnn",
            _ => null,
        };

    private static string GetCharacters(char letterOfForm) =>
        letterOfForm switch
        {
            'C' => "BCDFGHJKLMNPQRSTVWXYZ",
            'v' => "aeiou",
            'c' => "bcdfghjklmnpqrstvwxyz",
            'a' => Letters,
            'n' => "0123456789",
            'o' => "@&%?,=[]_:-+*$#!'^~;()/.",
            _ => Letters + "0123456789!@#$%^&*()",
        };
}
