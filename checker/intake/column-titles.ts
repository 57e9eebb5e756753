/** The English titles of the columns that identify a student. */

/**
 * Names in exports of Canvas, Classroom 50, GitHub Classroom and Gradescope, and in handwritten lists, the most
 * specific first.
 */
export const IDS = [
  'ID',
  'canvas_user_id',
  'Identifier',
  'SIS User ID',
  'SIS Login ID',
  'SID',
  'ID number',
  'Student ID',
  'Username',
  'Email address',
  'Email',
  'github_username',
  'user_id',
  'login_id',
]
/** What teachers call the column that GitHub Classroom calls `github_username`. */
export const ACCOUNTS = ['GitHub', 'GitHub account', 'GitHub login', 'GitHub user', 'GitHub name', 'GitHub handle']
export const GROUPS = ['Group', 'Groups', 'group_name', 'Team']
export const NAMES = ['Student', 'Full name', 'Name', 'Student name']
export const FIRST_NAMES = ['First name', 'FirstName']
export const LAST_NAMES = ['Last name', 'LastName', 'Surname']
